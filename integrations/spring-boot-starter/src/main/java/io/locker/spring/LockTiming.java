package io.locker.spring;

/**
 * When a Spring MVC handler takes its lock. <i>Binding</i> is what Spring does to call the handler: it runs the
 * {@code @ModelAttribute} methods, and resolves, converts and validates the arguments. Binding can load data that the
 * lock protects, so it matters whether it runs before or after Locker takes the lock.
 *
 * <p>A {@code @Locked} handler takes its lock after filters and interceptors, and normally <b>before binding</b>. If
 * its binding is <i>harmless</i>, which means that it cannot load data, the handler takes the lock after binding. Some
 * handlers cannot take the lock first although their binding may load data; the logger {@code io.locker.spring.Locked}
 * then warns once.
 *
 * <p>Binding is harmless if no {@code @ModelAttribute} method, {@code @InitBinder} method or {@code @SessionAttributes}
 * applies to the handler, and if each parameter is one of these, without further annotations:
 *
 * <ul>
 *   <li>a string, a number or another simple value of the JDK from the path, a request parameter, a header or a cookie;
 *   <li>the servlet's request or response, the body's stream, a {@code MultipartFile}, the {@code Model}, the
 *       {@code Principal} or the {@code Hold};
 *   <li>a part of the lock's name that your own argument resolver supplies.
 * </ul>
 *
 * <h2>What the name needs</h2>
 *
 * <p>Locker must compute the lock's name before it can take the lock. So the arguments that the name uses decide which
 * steps run without the lock:
 *
 * <table class="striped">
 *   <caption>The steps that precede the lock</caption>
 *   <tr><th>The name uses<th>What runs before the lock<th>Does Locker warn?
 *   <tr><td>path variables, request parameters, headers, cookies, request attributes, the {@code Principal} or an
 *           {@code @AuthenticationPrincipal}
 *       <td>the converters and {@code @InitBinder} methods of those arguments. They run again under the lock
 *       <td>no
 *   <tr><td>a simple value from your own argument resolver, such as a tenant's id
 *       <td>that resolver, and the steps that it may depend on: your resolvers of earlier simple parameters, and
 *           {@code void} {@code @ModelAttribute} methods without a model parameter
 *       <td>only if the handler has such steps
 *   <tr><td>an entity, a form object, the body or any other argument<td>all of the binding<td>yes
 * </table>
 *
 * <p>If the name uses a value from your own resolver, Locker may call that resolver twice for one request, so keep it
 * free of side effects.
 *
 * <p>In the cases below, Locker also takes the lock only after all binding, so data that the binding loads may be
 * outdated. Locker warns of that, unless the binding is harmless. If you get the warning, load the protected data
 * inside the handler method, and then set {@code timing = AFTER_BINDING} to switch the warning off.
 *
 * <ul>
 *   <li>The handler is {@code @Async}, or returns a {@code Mono} or a {@code Flux}. If the application runs on WebFlux
 *       instead of Spring MVC, Locker warns only if an argument is an entity.
 *   <li>The lock's name uses a value from your own resolver, and that resolver has no value without a result of the
 *       binding: a request attribute that the binding sets, the model, or {@code @SessionAttributes}.
 *   <li>The application has replaced the argument resolvers of its handler adapter.
 * </ul>
 *
 * <p>Locker also warns if a handler gets an entity that was loaded before the lock was taken, even if the entity comes
 * from the HTTP session or from an interceptor.
 *
 * <h2>A lock before binding</h2>
 *
 * <p>These rules apply to a handler that takes its lock before binding:
 *
 * <ul>
 *   <li>Locker computes the lock's name twice, before and after binding, so keep its expressions free of side effects.
 *       If the two names differ, the binding has run without the right lock, so the request fails with an
 *       {@code IllegalStateException}. Load the protected data inside the method, and set {@code timing =
 *       AFTER_BINDING}.
 *   <li>If the lock's name uses an argument that your own resolver supplies, Locker calls that resolver early, possibly
 *       before the resolvers of earlier arguments. So if your resolver reads a thread-local value, such as the current
 *       tenant, set that value in a filter or an interceptor. If only another resolver can set it, choose {@code timing
 *       = AFTER_BINDING}.
 *   <li>If the name uses an optional request parameter, and your own resolver supplies an earlier argument of the
 *       handler, send the request parameter in the query string. If it is in a submitted form, Locker does not see it
 *       before binding, and so the request fails.
 *   <li>Spring validates a request only under the lock, so an invalid request waits for the lock too. It then releases
 *       the lock at once, even with {@code holdAtLeast}.
 * </ul>
 *
 * <h2>The request's body</h2>
 *
 * <p>If binding needs the body, Locker receives the body before it takes the lock, so that a slow client does not hold
 * the lock while it uploads. All bodies that are received in this way share 16 MiB of memory. A body that does not fit
 * goes to a temporary file of up to 1 GiB.
 *
 * <p>Three kinds of body may still arrive while the lock is held: a form, a stream that the handler reads itself, and
 * the part of a body beyond 1 GiB. To keep a slow client from holding the lock in those cases, limit slow clients in
 * the container or a proxy, or set {@code maxHold}.
 *
 * <p>If Locker has received the body in advance, it wraps the request so that Spring can still read the body. That
 * affects your code in two ways:
 *
 * <ul>
 *   <li>Your argument resolvers and {@code RequestContextHolder} may get Locker's wrapper, so do not cast the request
 *       to a class of your own there.
 *   <li>Your controller advice gets the wrapper only if a {@code @ModelAttribute} method has a parameter that may read
 *       the body. Otherwise it gets the original request, whose body has already been read. If the advice needs the
 *       body, add a filter that makes the body readable more than once.
 * </ul>
 */
public enum LockTiming {
    /**
     * Before binding, unless the binding is harmless. Where a step that might load has to precede the lock, Locker
     * warns once.
     */
    AUTO,

    /**
     * Before binding. Only the arguments in the lock's name are resolved earlier, ahead of all other steps. The
     * application does not start if the name needs an entity, a form object or the body, or if the handler is
     * {@code @Async} or reactive.
     */
    BEFORE_BINDING,

    /**
     * After binding, and without a warning. Locker neither reads nor wraps the request. Choose this value if your
     * validators and converters read no protected data.
     */
    AFTER_BINDING
}
