using System.Collections.Concurrent;

namespace Jarvis.Assistant.Chat;

/// <summary>Holds the dialog context of each conversation, such as what "it" refers to. Not kept across restarts.</summary>
internal sealed class DialogueContextStore(TimeProvider time)
{
    private const int MaxContexts = 1_000;

    private readonly ConcurrentDictionary<string, (DialogueContext? Context, long UsedAt)> _contexts = new(
        StringComparer.Ordinal
    );

    /// <summary>
    /// Returns the dialog context and clears its proposal and its open request, which are valid for the next message only.
    /// Editing an earlier message discards them.
    /// </summary>
    public DialogueContext Take(string id, bool isEdit)
    {
        var context = _contexts.GetValueOrDefault(id).Context ?? DialogueContext.Empty;
        if (context is { Proposal: null, RequestWithoutCluster: null })
        {
            return context;
        }

        var cleared = context with { Proposal = null, RequestWithoutCluster = null };
        Save(id, cleared);
        return isEdit ? cleared : context;
    }

    public void DiscardProposal(string id) => Take(id, isEdit: true);

    /// <summary>Saves a context, and evicts the least recently used one when the store is full.</summary>
    public void Save(string id, DialogueContext context)
    {
        _contexts[id] = (context, time.GetTimestamp());
        if (_contexts.Count > MaxContexts)
        {
            _contexts.TryRemove(_contexts.MinBy(c => c.Value.UsedAt).Key, out _);
        }
    }
}
