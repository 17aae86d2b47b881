using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Jarvis.Gate.Hosting;

internal static class ScopesApi
{
    public static void MapScopesApi(this IEndpointRouteBuilder app) =>
        app.MapPost("/api/scopes/preview", Preview)
            .RequireAuthorization(Policies.Viewer)
            .AllowScoped()
            .WithMetadata(new RequestSizeLimitAttribute(64 * 1024))
            .ProducesProblem(400)
            .WithTags("users")
            .WithSummary("Counts the guests that a scope matches, and lists the names that it can use.");

    // A form starts with an empty scope, which cannot be saved.
    private static Results<Ok<ScopePreview>, ProblemHttpResult> Preview(AccessScope scope, ScopeMatcher matcher) =>
        !scope.Equals(AccessScope.Nothing) && scope.Validate() is { } error
            ? ApiError.BadRequest("SCOPE_INVALID", error).ToProblem()
            : TypedResults.Ok(matcher.Preview(scope));
}
