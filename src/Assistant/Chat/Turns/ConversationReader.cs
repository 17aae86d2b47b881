namespace Jarvis.Assistant.Chat;

/// <summary>
/// Reads a conversation together with its running answer. An answer is either one of the lines or reported as running,
/// never both, or a client would show it twice.
/// </summary>
internal sealed class ConversationReader(ConversationStore conversationStore, ChatRunRegistry runs)
{
    /// <summary>Returns null if the user has no such conversation.</summary>
    public async Task<ChatConversation?> ReadAsync(string userName, string id, CancellationToken cancellationToken)
    {
        while (true)
        {
            // Get the run first, so that an answer that ends in between is not missed.
            var run = runs.FindActive(id);
            if (await conversationStore.GetLinesAsync(userName, id, all: false, cancellationToken) is not { } lines)
            {
                return null;
            }

            if (run is not { IsSavingAnswer: true })
            {
                return new(id, lines, run?.UserName == userName ? run.Id : null);
            }

            await run.Completion.WaitAsync(cancellationToken);
        }
    }
}
