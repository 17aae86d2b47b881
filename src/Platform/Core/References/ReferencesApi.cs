using System.ComponentModel.DataAnnotations;
using System.Data.Common;
using System.Text.Json;
using Jarvis.Safety;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Jarvis.Platform.Core;

/// <summary>A setting that refers to an object, and what the object's removal does to it.</summary>
public sealed record ReferenceView(string Setting, string Effect);

internal static class ReferencesApi
{
    public static void MapReferencesApi(this IEndpointRouteBuilder app) =>
        app.MapGet("/api/references", ListAsync)
            .WithTags("References")
            .RequireAuthorization("admin")
            .AddEndpointFilter(new StorageErrorFilter("the settings"))
            .ProducesProblem(400)
            .ProducesProblem(503)
            .WithSummary("Lists the settings that refer to an object, and what its removal does to them.");

    /// <summary>Refuses a request that refers to an object that does not exist.</summary>
    /// <typeparam name="TSource">The settings that the route changes.</typeparam>
    /// <typeparam name="TRequest">The body of the route.</typeparam>
    public static RouteHandlerBuilder CheckReferences<TSource, TRequest>(this RouteHandlerBuilder route)
        where TSource : IReferenceSource<TRequest> =>
        route.AddEndpointFilter(
            async (context, next) =>
                (await FindErrorAsync<TSource, TRequest>(context))?.ToProblem() ?? await next(context)
        );

    private static async Task<ApiError?> FindErrorAsync<TSource, TRequest>(EndpointFilterInvocationContext context)
        where TSource : IReferenceSource<TRequest>
    {
        // A caller with a scope must not learn what exists outside it.
        if (AmbientScope.Current is not null)
        {
            return null;
        }

        var http = context.HttpContext;
        try
        {
            return await http
                .RequestServices.GetRequiredService<ReferenceService>()
                .CheckAsync<TSource, TRequest>(
                    context.Arguments.OfType<TRequest>().First(),
                    isUpdate: !HttpMethods.IsPost(http.Request.Method),
                    http.RequestAborted
                );
        }
        catch (DbException)
        {
            // The route cannot save either, and reports the cause.
            return null;
        }
    }

    // A backup server has two IDs, because tools take its key or its name.
    private static async Task<Results<Ok<List<ReferenceView>>, ProblemHttpResult>> ListAsync(
        [MaxLength(32)] string kind,
        [FromQuery, Length(1, 8)] string[] id,
        ReferenceService references,
        CancellationToken cancellationToken
    )
    {
        var kinds = Enum.GetValues<ReferenceKind>().ToDictionary(k => JsonNamingPolicy.CamelCase.ConvertName($"{k}"));
        if (!kinds.TryGetValue(kind, out var parsed))
        {
            return ApiError
                .BadRequest("BAD_REQUEST", $"The parameter kind must be one of: {string.Join(", ", kinds.Keys)}.")
                .ToProblem();
        }

        var targets = ReferenceTarget.From(parsed, id).ToList();
        return TypedResults.Ok(
            (await references.ListAsync(cancellationToken))
                .Where(reference => targets.Exists(reference.Target.IsSame))
                .Select(reference => new ReferenceView(reference.Setting, reference.Effect))
                .Distinct()
                .ToList()
        );
    }
}
