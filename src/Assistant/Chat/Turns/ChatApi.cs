using System.Text;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Jarvis.Assistant.Chat;

/// <summary>
/// A chat message. Without a session id it starts a new conversation. With <c>From</c> it replaces that line and all
/// later lines. <c>Context</c> is the page that "it" and "this" refer to. <c>TimeZone</c> is the user's IANA time
/// zone, for schedules.
/// </summary>
public sealed record ChatRequest(
    string Message,
    string? SessionId = null,
    string? Provider = null,
    int? From = null,
    ChatContext? Context = null,
    string? TimeZone = null
)
{
    /// <summary>Whether a recognizer chose the message from fixed phrases, so that the user can have said something else.</summary>
    internal bool IsGuessed { get; init; }
}

/// <summary>The complete answer to a message.</summary>
public sealed record ChatAnswer(
    string SessionId,
    string RunId,
    string Provider,
    IReadOnlyList<string> Reasons,
    string Text,
    IReadOnlyList<ChatToolLine> Tools,
    IReadOnlyList<string> Approvals,
    IReadOnlyList<ChatProposal> Proposals,
    TurnEvent.Usage? Usage,
    string? Unproven,
    string? Error,
    ChatTruncationReason? Cut,
    IReadOnlyList<ChatChoice> Choices
);

/// <summary>The most recent lines of a conversation, and the id of the run in progress, if any.</summary>
public sealed record ChatConversation(string Id, IReadOnlyList<ChatLine> Lines, string? RunId);

public sealed record ChatRename(string Title);

/// <summary>
/// A provider that the user can select. <c>Unready</c> is the reason why it is currently unavailable.
/// </summary>
public sealed record ChatProvider(string Name, string? Model, string? Unready);

/// <summary>The chat REST endpoints.</summary>
internal static class ChatApi
{
    internal const int MaxMessageLength = 8_000;
    private const int MaxBodyBytes = 64 * 1024;
    private const int MaxSearchOrTitleLength = 200;

    public static void MapChatApi(this IEndpointRouteBuilder app)
    {
        var chat = app.MapGroup("/api/chat").WithTags("Chat").RequireAuthorization("viewer");
        // The request handler validates messages from every transport.
        chat.MapPost("", SendMessageAsync)
            .AllowScoped()
            .DisableValidation()
            .WithMetadata(new RequestSizeLimitAttribute(MaxBodyBytes))
            .Produces<ChatAnswer>()
            .AlsoProducesText("text/event-stream")
            .ProducesProblem(400)
            .ProducesProblem(404)
            .ProducesProblem(409)
            .WithSummary("Sends a chat message. With Accept: text/event-stream, the answer is streamed.");
        chat.MapGet("/providers", ListProvidersAsync)
            .AllowScoped()
            .WithSummary("Lists the available providers in fallback order.");
        chat.MapGet("/runs/{id}", Attach)
            .AllowScoped()
            .ProducesProblem(404)
            .WithSummary("Streams the events of a running or recently finished answer, starting after a cursor.");
        chat.MapPost("/runs/{id}/cancel", Cancel)
            .AllowScoped()
            .ProducesProblem(404)
            .WithSummary("Stops an answer. Proxmox tasks that have already started keep running.");
        chat.MapGet("/sessions", ListSessionsAsync)
            .AllowScoped()
            .ProducesProblem(400)
            .WithSummary(
                "Lists your conversations, newest first. With search, lists only those that contain the text."
            );
        chat.MapGet("/sessions/{id}", GetConversationAsync)
            .AllowScoped()
            .ProducesProblem(404)
            .WithSummary("Returns the last 200 lines of one of your conversations.");
        chat.MapGet("/sessions/{id}/export", ExportAsync)
            .AllowScoped()
            .Produces<Stream>(200, "text/markdown", "application/json")
            .ProducesProblem(400)
            .ProducesProblem(404)
            .WithSummary("Exports one of your conversations as Markdown or JSON.");
        chat.MapPatch("/sessions/{id}", RenameAsync)
            .AllowScoped()
            .ProducesProblem(400)
            .ProducesProblem(404)
            .WithSummary("Renames a conversation.");
        chat.MapDelete("/sessions/{id}", DeleteAsync)
            .AllowScoped()
            .ProducesProblem(404)
            .WithSummary("Deletes one of your conversations and stops any answer in progress.");
    }

    private static async Task<IResult> SendMessageAsync(
        ChatRequest request,
        HttpContext http,
        ChatRequestHandler handler,
        CancellationToken cancellationToken
    )
    {
        var wantsStream = http.Request.Headers.Accept.Any(a =>
            a?.Contains("text/event-stream", StringComparison.OrdinalIgnoreCase) is true
        );
        var (run, error) = await handler.SendAsync(http.User, request, "chat", !wantsStream, cancellationToken);
        if (run is null)
        {
            return error!.ToProblem();
        }

        if (wantsStream)
        {
            return new ChatRunStreamResult(run, 0);
        }

        return TypedResults.Ok(await ReadFullAnswerAsync(run, cancellationToken));
    }

    private static async Task<IReadOnlyList<ChatProvider>> ListProvidersAsync(
        HttpContext http,
        ICallerResolver callerResolver,
        ProviderSelector providerSelector,
        CancellationToken cancellationToken
    ) =>
        await providerSelector.ListAsync(
            callerResolver.ResolveModel(http.User)?.Role ?? Role.Viewer,
            cancellationToken
        );

    private static Results<ChatRunStreamResult, ProblemHttpResult> Attach(
        string id,
        HttpContext http,
        ICallerResolver callerResolver,
        ChatRunRegistry runs,
        long? cursor
    ) =>
        callerResolver.ResolveModel(http.User) is { } caller && runs.Find(id, caller.User) is { } run
            ? new ChatRunStreamResult(run, Math.Max(0, cursor ?? 0))
            : RunNotFound();

    private static Results<NoContent, ProblemHttpResult> Cancel(
        string id,
        HttpContext http,
        ICallerResolver callerResolver,
        ChatRunRegistry runs
    )
    {
        if (callerResolver.ResolveModel(http.User) is not { } caller || runs.Find(id, caller.User) is not { } run)
        {
            return RunNotFound();
        }

        run.Cancel();
        return TypedResults.NoContent();
    }

    private static async Task<ChatAnswer> ReadFullAnswerAsync(ChatRun run, CancellationToken cancellationToken)
    {
        var answerBuilder = new AnswerBuilder(null, TimeProvider.System);
        await foreach (var runEvent in run.ReadAsync(0, cancellationToken))
        {
            answerBuilder.Apply(runEvent.Happened);
        }

        // Wait until the answer is stored, so that the client's next read of the conversation includes it.
        await run.Completion.WaitAsync(cancellationToken);
        return new(
            run.Session,
            run.Id,
            answerBuilder.Provider ?? RuleBasedChatClient.Name,
            answerBuilder.Reasons,
            answerBuilder.Text,
            answerBuilder.Tools,
            [.. answerBuilder.Tools.Select(t => t.ApprovalId).OfType<string>()],
            answerBuilder.Proposals,
            answerBuilder.Usage,
            answerBuilder.Details.Unproven,
            answerBuilder.Error,
            answerBuilder.Details.Cut,
            answerBuilder.Choices ?? []
        );
    }

    private static async Task<Results<Ok<IReadOnlyList<ChatSession>>, ProblemHttpResult>> ListSessionsAsync(
        HttpContext http,
        ICallerResolver callerResolver,
        ConversationStore conversationStore,
        string? search,
        CancellationToken cancellationToken
    ) =>
        search?.Length > MaxSearchOrTitleLength
            ? ApiError
                .BadRequest("CHAT_SEARCH", $"The search text must be at most {MaxSearchOrTitleLength} characters.")
                .ToProblem()
            : TypedResults.Ok(
                callerResolver.ResolveModel(http.User) is { } caller
                    ? await conversationStore.ListAsync(caller.User, search?.Trim(), cancellationToken)
                    : []
            );

    private static async Task<Results<Ok<ChatConversation>, ProblemHttpResult>> GetConversationAsync(
        string id,
        HttpContext http,
        ICallerResolver callerResolver,
        ConversationReader reader,
        CancellationToken cancellationToken
    ) =>
        callerResolver.ResolveModel(http.User) is { } caller
        && await reader.ReadAsync(caller.User, id, cancellationToken) is { } conversation
            ? TypedResults.Ok(conversation)
            : ConversationNotFound();

    private static async Task<Results<FileContentHttpResult, ProblemHttpResult>> ExportAsync(
        string id,
        HttpContext http,
        ICallerResolver callerResolver,
        ConversationStore conversationStore,
        string? format,
        CancellationToken cancellationToken
    )
    {
        if (format is not (null or "markdown" or "json"))
        {
            return ApiError.BadRequest("CHAT_FORMAT", "format must be markdown or json.").ToProblem();
        }

        if (
            callerResolver.ResolveModel(http.User) is not { } caller
            || await conversationStore.GetLinesAsync(caller.User, id, all: true, cancellationToken) is not { } lines
        )
        {
            return ConversationNotFound();
        }

        return format is "json"
            ? TypedResults.File(
                System.Text.Json.JsonSerializer.SerializeToUtf8Bytes(lines, AgentJson.Default.IReadOnlyListChatLine),
                "application/json",
                $"conversation-{id}.json"
            )
            : TypedResults.File(
                Encoding.UTF8.GetBytes(MarkdownTranscript.Format(lines)),
                "text/markdown; charset=utf-8",
                $"conversation-{id}.md"
            );
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> RenameAsync(
        string id,
        ChatRename to,
        HttpContext http,
        ICallerResolver callerResolver,
        ConversationStore conversationStore,
        ChatRunRegistry runs,
        CancellationToken cancellationToken
    )
    {
        if (to.Title?.Trim() is not { Length: > 0 and <= MaxSearchOrTitleLength } title)
        {
            return ApiError
                .BadRequest("CHAT_TITLE", $"The title must be 1 to {MaxSearchOrTitleLength} characters.")
                .ToProblem();
        }

        if (
            callerResolver.ResolveModel(http.User) is not { } caller
            || !await conversationStore.RenameAsync(caller.User, id, title, cancellationToken)
        )
        {
            return ConversationNotFound();
        }

        runs.NotifyChanged(caller.User, new(ChatChangeKind.Renamed, id, null));
        return TypedResults.NoContent();
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> DeleteAsync(
        string id,
        HttpContext http,
        ICallerResolver callerResolver,
        ConversationStore conversationStore,
        ChatRunRegistry runs,
        ActiveRequests activeRequests,
        CancellationToken cancellationToken
    )
    {
        if (
            callerResolver.ResolveModel(http.User) is not { } caller
            || !await conversationStore.DeleteAsync(caller.User, id, cancellationToken)
        )
        {
            return ConversationNotFound();
        }

        runs.FindActive(id)?.Cancel();
        activeRequests.CancelAll(id);
        runs.NotifyChanged(caller.User, new(ChatChangeKind.Deleted, id, null));
        return TypedResults.NoContent();
    }

    private static ProblemHttpResult RunNotFound() =>
        ApiError.NotFound("CHAT_RUN", "The answer was not found or has expired.").ToProblem();

    private static ProblemHttpResult ConversationNotFound() =>
        ApiError.NotFound("CHAT_UNKNOWN", "The conversation was not found.").ToProblem();
}
