package io.locker.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class KubernetesAddressTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            kubernetes:                         | null       | ''   | locker
            kubernetes://                       | null       | ''   | locker
            kubernetes:shop                     | null       | shop | locker
            kubernetes:///shop/?prefix=jobs     | null       | shop | jobs
            kubernetes://api                    | api:443    | ''   | locker
            kubernetes://[::1]:6443/shop        | [::1]:6443 | shop | locker
            """)
    void anAddressNamesServerNamespaceAndPrefix(String text, String server, String namespace, String prefix) {
        KubernetesAddress address = KubernetesAddress.of(KubernetesTestStore.request(text));

        assertThat(String.valueOf(address.server())).isEqualTo(server);
        assertThat(address.namespace()).isEqualTo(namespace);
        assertThat(address.prefix()).isEqualTo(prefix);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            kubernetes:Shop                     | namespace=Shop
            kubernetes:shop/jobs                | namespace=shop/jobs
            kubernetes:${NAMESPACE}             | namespace=${NAMESPACE}
            kubernetes:shop?prefix=a,b          | prefix=a,b
            kubernetes:shop?prefix=a-           | prefix=a-
            kubernetes:shop?kubeconfig=         | parameter=kubeconfig
            kubernetes:shop?token=secret        | parameter=token
            kubernetes:shop?cert=a              | cert and key
            kubernetes://me:secret@api/shop     | use the parameter tokenFile
            kubernetes://one,two/shop           | one API server
            kubernetes://api/shop?context=other | one API server or a kubeconfig
            """)
    void aWrongAddressIsRefusedWithoutItsSecret(String text, String reason) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> KubernetesAddress.of(KubernetesTestStore.request(text)))
                .withMessageContaining(reason)
                .withMessageNotContaining("secret");
    }
}
