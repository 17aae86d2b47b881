namespace Jarvis.Platform.Core;

/// <summary>The writes of the REST API, which refuse unknown fields and honor an <c>Idempotency-Key</c>.</summary>
internal static class WriteRoutes
{
    /// <summary>
    /// Returns the request's route if it is such a write. The routes of other protocols, such as OAuth and MCP, are
    /// outside <c>/api</c> or the API description.
    /// </summary>
    public static RouteEndpoint? Find(HttpContext context) =>
        !HttpMethods.IsGet(context.Request.Method)
        && context.Request.Path.StartsWithSegments("/api", StringComparison.OrdinalIgnoreCase)
        && context.GetEndpoint() is RouteEndpoint endpoint
        && endpoint.Metadata.GetMetadata<IExcludeFromDescriptionMetadata>()?.ExcludeFromDescription is not true
        && endpoint.Metadata.GetMetadata<OwnRules>() is null
            ? endpoint
            : null;

    /// <summary>Leaves unknown fields and repeated requests to the route's handler.</summary>
    public static RouteHandlerBuilder WithOwnWriteRules(this RouteHandlerBuilder route) =>
        route.WithMetadata(new OwnRules());

    private sealed class OwnRules;
}
