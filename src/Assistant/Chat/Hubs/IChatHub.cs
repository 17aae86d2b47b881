namespace Jarvis.Assistant.Chat;

/// <summary>
/// The server methods of <c>/hubs/chat</c> (JSON). Use the REST API to list, rename and delete conversations and to
/// decide approvals.
/// </summary>
public interface IChatHub
{
    /// <summary>Sends a message. Returns the run that answers it, or the reason why it was rejected.</summary>
    Task<ChatSendResult> Send(ChatRequest request);

    /// <summary>
    /// Streams a run from a cursor to its end. Returns false if there is no such run. Several runs can be streamed at
    /// once.
    /// </summary>
    Task<bool> Attach(string runId, long cursor);

    /// <summary>Stops a run for all clients. Returns false if it has already ended.</summary>
    Task<bool> Cancel(string runId);
}

/// <summary>The client methods of <c>/hubs/chat</c>.</summary>
public interface IChatHubClient
{
    /// <summary>An event of a run that this connection is attached to.</summary>
    Task RunEventReceived(RunEvent runEvent);

    /// <summary>One of the user's conversations changed, on any client.</summary>
    Task Changed(ChatChange change);

    Task Failed(string code, string message, string traceId);
}

/// <summary>The run that was started, or the reason why the message was rejected.</summary>
public sealed record ChatSendResult(string? SessionId, string? RunId, string? Refusal);
