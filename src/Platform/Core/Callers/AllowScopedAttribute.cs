using Jarvis.Safety;

namespace Jarvis.Platform.Core;

/// <summary>
/// Declares that an endpoint, a hub or a hub method returns and changes nothing outside the caller's scope. A hub's
/// methods do not inherit the declaration.
/// </summary>
[AttributeUsage(AttributeTargets.Class | AttributeTargets.Method, Inherited = false)]
internal sealed class AllowScopedAttribute(ScopeAccess access = ScopeAccess.AnyScope) : Attribute
{
    public ScopeAccess Access => access;
}

internal static class ScopedEndpointExtensions
{
    /// <summary>Prefer single routes to groups, so that a new route is refused until it is declared.</summary>
    public static TBuilder AllowScoped<TBuilder>(this TBuilder endpoints, ScopeAccess access = ScopeAccess.AnyScope)
        where TBuilder : IEndpointConventionBuilder => endpoints.WithMetadata(new AllowScopedAttribute(access));

    public static bool AllowsScope(this Endpoint endpoint, AccessScope scope) =>
        endpoint.Metadata.GetMetadata<AllowScopedAttribute>()?.Access.Allows(scope) is true;
}
