using System.Security.Claims;
using System.Text.Json;
using System.Text.Json.Serialization;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Jarvis.Server.Memory;

/// <summary>Whose memory a request is for; null for what is no person.</summary>
internal sealed record MemoryPeople(Func<ClaimsPrincipal?, string?> Of);

/// <summary>What is remembered of a person, and how much of each kind. <c>ByMeaning</c> is false where memories are found by their words alone.</summary>
public sealed record MemoryPage(
    IReadOnlyList<Remembered> Items,
    IReadOnlyDictionary<MemoryTier, int> Counts,
    bool ByMeaning
);

/// <summary>Other words for a memory.</summary>
public sealed record MemoryEdit(string Text);

/// <summary>How many memories were deleted.</summary>
public sealed record MemoryCleared(int Deleted);

/// <summary>One's own memory over HTTP; nobody sees another's.</summary>
internal static class MemoryApi
{
    private const int MostShown = 200;
    private const int MostFound = 50;
    private const int MostExported = 10_000;
    private const int LongestSearch = 200;

    public static void MapMemoryApi(this IEndpointRouteBuilder app)
    {
        var memory = app.MapGroup("/api/memory")
            .WithTags("Memory")
            .RequireAuthorization("viewer")
            .AddEndpointFilter(OnlyPeopleAsync)
            .WithMetadata(new RequestSizeLimitAttribute(16 * 1024))
            .ProducesProblem(403);
        memory
            .MapGet("", ListAsync)
            .ProducesProblem(400)
            .WithSummary("What is remembered of oneself, proposals and the newest first; with search what fits best.");
        memory.MapGet("/export", ExportAsync).WithSummary("All of it as a JSON file.");
        memory
            .MapPost("/{id:long}/accept", AcceptAsync)
            .ProducesProblem(404)
            .WithSummary("Makes a memory of what was proposed.");
        memory
            .MapPost("/{id:long}/restore", RestoreAsync)
            .ProducesProblem(404)
            .WithSummary("Takes back within a day that something was forgotten.");
        memory
            .MapPatch("/{id:long}", EditAsync)
            .ProducesProblem(400)
            .ProducesProblem(404)
            .WithSummary("Puts other words in a memory's place.");
        memory
            .MapDelete("/{id:long}", ForgetAsync)
            .ProducesProblem(404)
            .WithSummary("Forgets something; for a day it can be had back.");
        memory.MapDelete("", ClearAsync).WithSummary("Deletes all of it for good.");
    }

    private static async ValueTask<object?> OnlyPeopleAsync(
        EndpointFilterInvocationContext context,
        EndpointFilterDelegate next
    ) =>
        context.HttpContext.RequestServices.GetRequiredService<MemoryPeople>().Of(context.HttpContext.User) is null
            ? Problem(403, "MEMORY_PERSON", "Only a signed-in person has a memory here.")
            : await next(context);

    private static async Task<Results<Ok<MemoryPage>, ProblemHttpResult>> ListAsync(
        ClaimsPrincipal user,
        MemoryPeople people,
        Memories memories,
        Recall recall,
        Meanings meanings,
        string? tier,
        string? search,
        CancellationToken cancellationToken
    )
    {
        MemoryTier? only = null;
        if (
            tier is not null
            && (
                only = Enum.GetValues<MemoryTier>()
                    .Cast<MemoryTier?>()
                    .FirstOrDefault(t => t.ToString()!.Equals(tier, StringComparison.OrdinalIgnoreCase))
            )
                is null
        )
        {
            return Problem(400, "MEMORY_TIER", "tier is conversation, episodic or semantic.");
        }

        if (search?.Length > LongestSearch)
        {
            return Problem(400, "MEMORY_SEARCH", $"At most {LongestSearch} characters are looked for.");
        }

        var person = people.Of(user)!;
        var items = string.IsNullOrWhiteSpace(search)
            ? await memories.ListAsync(person, only, MostShown, cancellationToken)
            :
            [
                .. (await recall.FindAsync(person, search, [], Memories.MostPerTier, cancellationToken))
                    .Where(r => r.Related && (only is null || r.Memory.Tier == only))
                    .Take(MostFound)
                    .Select(r => r.Memory),
            ];
        return TypedResults.Ok(
            new MemoryPage(items, await memories.CountAsync(person, cancellationToken), meanings.Installed)
        );
    }

    private static async Task<IReadOnlyList<Remembered>> ExportAsync(
        ClaimsPrincipal user,
        HttpResponse response,
        MemoryPeople people,
        Memories memories,
        CancellationToken cancellationToken
    )
    {
        response.Headers.ContentDisposition = "attachment; filename=memory.json";
        return await memories.ListAsync(people.Of(user)!, null, MostExported, cancellationToken);
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> AcceptAsync(
        long id,
        ClaimsPrincipal user,
        MemoryPeople people,
        Memories memories,
        CancellationToken cancellationToken
    ) => await memories.AcceptAsync(people.Of(user)!, id, cancellationToken) ? TypedResults.NoContent() : Unknown();

    private static async Task<Results<NoContent, ProblemHttpResult>> RestoreAsync(
        long id,
        ClaimsPrincipal user,
        MemoryPeople people,
        Memories memories,
        CancellationToken cancellationToken
    ) =>
        await memories.RestoreAsync(people.Of(user)!, id, cancellationToken)
            ? TypedResults.NoContent()
            : Problem(404, "MEMORY_GONE", "Nothing of this number of yours was forgotten within the last day.");

    private static async Task<Results<NoContent, ProblemHttpResult>> ForgetAsync(
        long id,
        ClaimsPrincipal user,
        MemoryPeople people,
        Memories memories,
        CancellationToken cancellationToken
    ) => await memories.ForgetAsync(people.Of(user)!, id, cancellationToken) ? TypedResults.NoContent() : Unknown();

    private static async Task<Results<Ok<Remembered>, ProblemHttpResult>> EditAsync(
        long id,
        MemoryEdit to,
        ClaimsPrincipal user,
        MemoryPeople people,
        Memories memories,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await memories.EditAsync(people.Of(user)!, id, to.Text ?? "", cancellationToken) is { } edited
                ? TypedResults.Ok(edited)
                : Unknown();
        }
        catch (MemoryRefusedException e)
        {
            return Problem(400, "MEMORY_TEXT", e.Message);
        }
    }

    private static async Task<MemoryCleared> ClearAsync(
        ClaimsPrincipal user,
        MemoryPeople people,
        Memories memories,
        CancellationToken cancellationToken
    ) => new(await memories.ClearAsync(people.Of(user)!, cancellationToken));

    private static ProblemHttpResult Unknown() => Problem(404, "MEMORY_UNKNOWN", "There is no such memory of yours.");

    private static ProblemHttpResult Problem(int status, string code, string detail) =>
        TypedResults.Problem(detail, statusCode: status, extensions: [new("code", code)]);
}

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web, UseStringEnumConverter = true)]
[JsonSerializable(typeof(MemoryPage))]
[JsonSerializable(typeof(MemoryEdit))]
[JsonSerializable(typeof(MemoryCleared))]
[JsonSerializable(typeof(IReadOnlyList<Remembered>))]
internal sealed partial class MemoryJson : JsonSerializerContext;
