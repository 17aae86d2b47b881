using System.Security.Claims;
using System.Text.Json.Serialization;
using Jarvis.Platform.Core;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Jarvis.Assistant.Chat;

/// <summary>
/// A user's memories and their count per tier. <c>byMeaning</c> is false if semantic search is unavailable and only
/// word search is used.
/// </summary>
public sealed record MemoryPage(
    IReadOnlyList<MemoryEntry> Items,
    IReadOnlyDictionary<MemoryTier, int> Counts,
    [property: JsonPropertyName("byMeaning")] bool HasSemanticSearch
);

/// <summary>The new text of a memory.</summary>
public sealed record EditMemoryRequest(string Text);

/// <summary>How many memories were deleted.</summary>
public sealed record ClearMemoriesResponse(int Deleted);

/// <summary>The REST endpoints for memories. Users can access only their own.</summary>
internal static class MemoryApi
{
    private const int MaxListed = 200;
    private const int MaxSearchResults = 50;
    private const int MaxExported = 10_000;
    private const int MaxSearchLength = 200;

    public static void MapMemoryApi(this IEndpointRouteBuilder app)
    {
        var memory = app.MapGroup("/api/memory")
            .WithTags("Memory")
            .RequireAuthorization("viewer")
            .AddEndpointFilter(RequireUserAsync)
            .WithMetadata(new RequestSizeLimitAttribute(16 * 1024))
            .ProducesProblem(403);
        memory
            .MapGet("", ListAsync)
            .AllowScoped()
            .ProducesProblem(400)
            .WithSummary(
                "Lists the current user's memories, proposals first and then newest first. "
                    + "With search, returns the best matches."
            );
        memory
            .MapGet("/export", ExportAsync)
            .AllowScoped()
            .WithSummary("Exports the current user's memories as a JSON file.");
        memory
            .MapPost("/{id:long}/accept", AcceptAsync)
            .AllowScoped()
            .ProducesProblem(404)
            .WithSummary("Accepts a proposed memory.");
        memory
            .MapPost("/{id:long}/restore", RestoreAsync)
            .AllowScoped()
            .ProducesProblem(404)
            .WithSummary("Restores a memory that was deleted within the last day.");
        memory
            .MapPatch("/{id:long}", EditAsync)
            .AllowScoped()
            .ProducesProblem(400)
            .ProducesProblem(404)
            .WithSummary("Replaces the text of a memory.");
        memory
            .MapDelete("/{id:long}", DeleteAsync)
            .AllowScoped()
            .ProducesProblem(404)
            .WithSummary("Deletes a memory. It can be restored for one day.");
        memory
            .MapDelete("", ClearAsync)
            .AllowScoped()
            .WithSummary("Permanently deletes all of the current user's memories.");
    }

    private static async ValueTask<object?> RequireUserAsync(
        EndpointFilterInvocationContext context,
        EndpointFilterDelegate next
    ) =>
        context.HttpContext.RequestServices.GetRequiredService<ICallerResolver>().ResolveModel(context.HttpContext.User)
            is null
            ? ApiError.Forbidden("MEMORY_PERSON", "Memories are only available to signed-in users.").ToProblem()
            : await next(context);

    private static async Task<Results<Ok<MemoryPage>, ProblemHttpResult>> ListAsync(
        ClaimsPrincipal user,
        ICallerResolver callerResolver,
        MemoryStore memoryStore,
        MemorySearch memorySearch,
        EmbeddingService embeddings,
        string? tier,
        string? search,
        CancellationToken cancellationToken
    )
    {
        MemoryTier? tierFilter = null;
        if (
            tier is not null
            && (
                tierFilter = Enum.GetValues<MemoryTier>()
                    .Cast<MemoryTier?>()
                    .FirstOrDefault(t => t.ToString()!.Equals(tier, StringComparison.OrdinalIgnoreCase))
            )
                is null
        )
        {
            return ApiError.BadRequest("MEMORY_TIER", "tier must be conversation, episodic or semantic.").ToProblem();
        }

        if (search?.Length > MaxSearchLength)
        {
            return ApiError
                .BadRequest("MEMORY_SEARCH", $"The search text must be at most {MaxSearchLength} characters.")
                .ToProblem();
        }

        var userName = callerResolver.ResolveModel(user)!.User;
        var items = string.IsNullOrWhiteSpace(search)
            ? await memoryStore.ListAsync(userName, tierFilter, MaxListed, cancellationToken)
            :
            [
                .. (await memorySearch.FindAsync(userName, search, [], MemoryStore.MaxPerTier, cancellationToken))
                    .Where(r => r.IsRelevant && (tierFilter is null || r.Memory.Tier == tierFilter))
                    .Take(MaxSearchResults)
                    .Select(r => r.Memory),
            ];
        return TypedResults.Ok(
            new MemoryPage(items, await memoryStore.CountAsync(userName, cancellationToken), embeddings.IsAvailable)
        );
    }

    private static async Task<IReadOnlyList<MemoryEntry>> ExportAsync(
        ClaimsPrincipal user,
        HttpResponse response,
        ICallerResolver callerResolver,
        MemoryStore memoryStore,
        CancellationToken cancellationToken
    )
    {
        response.Headers.ContentDisposition = "attachment; filename=memory.json";
        return await memoryStore.ListAsync(
            callerResolver.ResolveModel(user)!.User,
            null,
            MaxExported,
            cancellationToken
        );
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> AcceptAsync(
        long id,
        ClaimsPrincipal user,
        ICallerResolver callerResolver,
        MemoryStore memoryStore,
        CancellationToken cancellationToken
    ) =>
        await memoryStore.AcceptAsync(callerResolver.ResolveModel(user)!.User, id, cancellationToken)
            ? TypedResults.NoContent()
            : MemoryNotFound();

    private static async Task<Results<NoContent, ProblemHttpResult>> RestoreAsync(
        long id,
        ClaimsPrincipal user,
        ICallerResolver callerResolver,
        MemoryStore memoryStore,
        CancellationToken cancellationToken
    ) =>
        await memoryStore.RestoreAsync(callerResolver.ResolveModel(user)!.User, id, cancellationToken)
            ? TypedResults.NoContent()
            : ApiError
                .NotFound(
                    "MEMORY_GONE",
                    "Cannot restore this memory: you have not deleted a memory with this ID within the last day."
                )
                .ToProblem();

    private static async Task<Results<NoContent, ProblemHttpResult>> DeleteAsync(
        long id,
        ClaimsPrincipal user,
        ICallerResolver callerResolver,
        MemoryStore memoryStore,
        CancellationToken cancellationToken
    ) =>
        await memoryStore.DeleteAsync(callerResolver.ResolveModel(user)!.User, id, cancellationToken)
            ? TypedResults.NoContent()
            : MemoryNotFound();

    private static async Task<Results<Ok<MemoryEntry>, ProblemHttpResult>> EditAsync(
        long id,
        EditMemoryRequest to,
        ClaimsPrincipal user,
        ICallerResolver callerResolver,
        MemoryStore memoryStore,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return
                await memoryStore.EditAsync(
                    callerResolver.ResolveModel(user)!.User,
                    id,
                    to.Text ?? "",
                    cancellationToken
                )
                    is { } edited
                ? TypedResults.Ok(edited)
                : MemoryNotFound();
        }
        catch (MemoryRefusedException e)
        {
            return ApiError.BadRequest("MEMORY_TEXT", e.Message).ToProblem();
        }
    }

    private static async Task<ClearMemoriesResponse> ClearAsync(
        ClaimsPrincipal user,
        ICallerResolver callerResolver,
        MemoryStore memoryStore,
        CancellationToken cancellationToken
    ) => new(await memoryStore.ClearAsync(callerResolver.ResolveModel(user)!.User, cancellationToken));

    private static ProblemHttpResult MemoryNotFound() =>
        ApiError.NotFound("MEMORY_UNKNOWN", "You have no memory with this ID.").ToProblem();
}
