package io.locker.wire;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.MethodDescriptorProto;
import com.google.protobuf.DescriptorProtos.ServiceDescriptorProto;
import io.locker.testsupport.compatibility.ApiContract;
import io.locker.wire.proto.Proto;
import java.util.ArrayList;
import java.util.List;

/** Checks the gRPC protocol, from which other languages generate clients, against {@code api.txt}. */
class PublicApiTest extends ApiContract {

    @Override
    protected List<String> otherLines() {
        FileDescriptorProto file = Proto.getDescriptor().toProto();
        List<String> lines = new ArrayList<>(List.of("package " + file.getPackage()));
        for (ServiceDescriptorProto service : file.getServiceList()) {
            lines.add("service " + service.getName());
            service.getMethodList().forEach(method -> lines.add("    " + describe(method)));
        }
        file.getMessageTypeList().forEach(message -> addMessage(lines, "", message));
        file.getEnumTypeList().forEach(type -> addEnum(lines, "", type));
        return lines.stream()
                .map(line -> line.replace("." + file.getPackage() + ".", ""))
                .toList();
    }

    private static String describe(MethodDescriptorProto method) {
        return "rpc " + method.getName() + "(" + (method.getClientStreaming() ? "stream " : "") + method.getInputType()
                + ") returns " + (method.getServerStreaming() ? "stream " : "") + method.getOutputType();
    }

    private static void addMessage(List<String> lines, String outer, DescriptorProto message) {
        String name = outer + message.getName();
        lines.add("message " + name);
        for (FieldDescriptorProto field : message.getFieldList()) {
            String repeated = field.getLabel() == FieldDescriptorProto.Label.LABEL_REPEATED ? "repeated " : "";
            String type =
                    field.hasTypeName() ? field.getTypeName() : field.getType().name();
            String oneof = field.hasOneofIndex()
                    ? " oneof " + message.getOneofDecl(field.getOneofIndex()).getName()
                    : "";
            lines.add("    " + repeated + type + " " + field.getName() + " = " + field.getNumber() + oneof);
        }
        message.getNestedTypeList().forEach(nested -> addMessage(lines, name + ".", nested));
        message.getEnumTypeList().forEach(nested -> addEnum(lines, name + ".", nested));
    }

    private static void addEnum(List<String> lines, String outer, EnumDescriptorProto type) {
        lines.add("enum " + outer + type.getName());
        type.getValueList().forEach(value -> lines.add("    " + value.getName() + " = " + value.getNumber()));
    }
}
