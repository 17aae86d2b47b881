namespace Jarvis.Server.Platform.Callers;

/// <summary>Marks an endpoint that callers with a scope can use. They are refused on undeclared endpoints.</summary>
internal sealed class AllowScopedMetadata;

internal static class ScopedEndpoints
{
    /// <summary>Declares that the endpoints return and change nothing outside the caller's scope.</summary>
    public static TBuilder AllowScoped<TBuilder>(this TBuilder endpoints)
        where TBuilder : IEndpointConventionBuilder => endpoints.WithMetadata(new AllowScopedMetadata());
}
