namespace Jarvis.Server.Platform.Callers;

/// <summary>
/// Declares that an endpoint, a hub or a hub method returns and changes nothing outside the caller's scope. A hub's
/// methods do not inherit the declaration.
/// </summary>
[AttributeUsage(AttributeTargets.Class | AttributeTargets.Method, Inherited = false)]
internal sealed class AllowScopedAttribute : Attribute;

internal static class ScopedEndpointExtensions
{
    public static TBuilder AllowScoped<TBuilder>(this TBuilder endpoints)
        where TBuilder : IEndpointConventionBuilder => endpoints.WithMetadata(new AllowScopedAttribute());
}
