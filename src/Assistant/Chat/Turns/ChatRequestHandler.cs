using System.Security.Claims;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Assistant.Chat;

/// <summary>Validates chat messages from every transport and starts their answers.</summary>
internal sealed class ChatRequestHandler(
    ChatOrchestrator orchestrator,
    ChatRunRegistry runs,
    ConversationStore conversationStore,
    ProviderSelector providerSelector,
    ICallerResolver callerResolver,
    LiveClusters clusters,
    SafetyKernel kernel
)
{
    public const string StaleEditMessage =
        "The conversation has newer messages, and only the last one can be edited. "
        + "Nothing was changed. Send this as a new message.";

    /// <summary>Finds a run that belongs to this user.</summary>
    public ChatRun? FindRun(string runId, ClaimsPrincipal? user) =>
        callerResolver.ResolveModel(user) is { } caller ? runs.Find(runId, caller.User) : null;

    /// <summary>
    /// Returns the name of the user who owns the principal's conversations, or null if the principal is not a user.
    /// </summary>
    public string? GetUserName(ClaimsPrincipal? user) => callerResolver.ResolveModel(user)?.User;

    /// <summary>Starts an answer for a client that follows the conversation.</summary>
    public Task<Result<ChatRun, ApiError>> SendAsync(
        ClaimsPrincipal? user,
        ChatRequest request,
        string channel,
        CancellationToken cancellationToken
    ) => SendAsync(user, request, channel, singleResponse: false, cancellationToken);

    public async Task<Result<ChatRun, ApiError>> SendAsync(
        ClaimsPrincipal? user,
        ChatRequest request,
        string channel,
        bool singleResponse,
        CancellationToken cancellationToken
    )
    {
        if (callerResolver.ResolveModel(user) is not { } caller)
        {
            return ApiError.Forbidden("CHAT_PERSON", "Sign in to use the chat.");
        }

        return await SendAsUserAsync(caller, request, channel, singleResponse, cancellationToken);
    }

    /// <summary>Starts an answer for a user whom the transport has already identified.</summary>
    public async Task<Result<ChatRun, ApiError>> SendAsUserAsync(
        Caller.Model caller,
        ChatRequest request,
        string channel,
        bool singleResponse,
        CancellationToken cancellationToken
    )
    {
        var message = request.Message?.Trim() ?? "";
        if (message.Length is 0 or > ChatApi.MaxMessageLength)
        {
            return ApiError.BadRequest(
                "CHAT_MESSAGE",
                $"The message must be 1 to {ChatApi.MaxMessageLength:N0} characters."
            );
        }

        if (request.From is < 1 || request.From is not null && request.SessionId is null)
        {
            return ApiError.BadRequest("CHAT_FROM", "from must be a line number of an existing conversation.");
        }

        if (
            request is { From: { } from, SessionId: { } session }
            && await conversationStore.GetLastUserLineAsync(caller.User, session, cancellationToken) is { } last
            && last != from
        )
        {
            return ApiError.Conflict("CHAT_MOVED_ON", StaleEditMessage);
        }

        PageContext? page = null;
        if (request.Context is { } context)
        {
            (page, var error) = PageContext.Resolve(context, clusters.All.Select(c => c.Current.View));
            if (error is not null)
            {
                return error;
            }
        }

        // Redact secrets before the message is stored, shown or sent anywhere.
        message = kernel.Redacted(message);
        string? provider = null;
        if (request.Provider is { } requested)
        {
            var names = await providerSelector.GetNamesAsync(cancellationToken);
            provider = names.FirstOrDefault(n => n.Equals(requested, StringComparison.OrdinalIgnoreCase));
            if (provider is null)
            {
                return ApiError.BadRequest(
                    "CHAT_PROVIDER",
                    $"Unknown provider {PlainText.Shown(requested, 60)}. Available providers: {string.Join(", ", names)}."
                );
            }
        }

        try
        {
            var run = await orchestrator.StartAnswerAsync(
                new(caller, channel, message, request.SessionId, provider, request.From, singleResponse, page)
                {
                    TimeZone = TimeZones.FindId(request.TimeZone),
                    IsGuessed = request.IsGuessed,
                },
                cancellationToken
            );
            return run is null ? ApiError.NotFound("CHAT_UNKNOWN", "The conversation was not found.") : run;
        }
        catch (ChatBusyException busy)
        {
            return ApiError.Conflict("CHAT_BUSY", busy.Message);
        }
    }
}
