using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Platform.WebAccess;

/// <summary>
/// Tracks the URLs found in each conversation. After reading untrusted text, a model may request only those, because a
/// URL that it composes could leak private data.
/// </summary>
internal sealed class WebExfiltrationGuard
{
    public const int MaxConversations = 200;
    private const int MaxLinks = 500;
    private readonly Lock _lock = new();

    /// <summary>The URLs of each conversation, least recently updated conversation first.</summary>
    private readonly OrderedDictionary<string, string[]> _knownUrls = new(StringComparer.Ordinal);

    public void AddKnownUrls(Turn turn, IEnumerable<string> urls)
    {
        lock (_lock)
        {
            _knownUrls.Remove(turn.Conversation, out var previous);
            _knownUrls.Add(turn.Conversation, [.. (previous ?? []).Concat(urls).TakeLast(MaxLinks)]);
            if (_knownUrls.Count > MaxConversations)
            {
                _knownUrls.RemoveAt(0);
            }
        }
    }

    public bool IsKnown(Turn turn, string url)
    {
        lock (_lock)
        {
            return _knownUrls.TryGetValue(turn.Conversation, out var urls)
                && urls.Contains(url, StringComparer.Ordinal);
        }
    }

    /// <exception cref="UrlRefusedException">
    /// The URL was neither found in the conversation nor given by the user.
    /// </exception>
    public void Authorize(PublicUrl url, ToolRun run)
    {
        if (IsUnrestricted(run) || run.Turn.Said?.Contains(url.Text, StringComparison.OrdinalIgnoreCase) is true)
        {
            return;
        }

        if (IsKnown(run.Turn, url.Value.AbsoluteUri))
        {
            return;
        }

        throw new UrlRefusedException(
            $"{url.Value.Host} is blocked: untrusted text was read, and this URL did not come from a "
                + $"search result, a fetched page or the user."
        );
    }

    /// <summary>
    /// Returns the query to send. After reading untrusted text, a model may only select words from the user's message,
    /// which are sent as the user wrote them.
    /// </summary>
    /// <exception cref="ReadFailedException">The query contains other words.</exception>
    public static string Authorize(string query, ToolRun run)
    {
        if (IsUnrestricted(run))
        {
            return query;
        }

        var userWords = SplitWords(run.Turn.Said ?? "");
        var chosen = new List<string>();
        var position = 0;
        foreach (var word in SplitWords(query))
        {
            position =
                Array.FindIndex(userWords, position, s => s.Equals(word, StringComparison.OrdinalIgnoreCase)) + 1;
            if (position == 0)
            {
                break;
            }

            chosen.Add(userWords[position - 1]);
        }

        return position > 0
            ? string.Join(' ', chosen)
            : throw new ReadFailedException(
                "Search refused: untrusted text was read, so the query may contain only words from the user's "
                    + "message, in the same order."
            );
    }

    private static bool IsUnrestricted(ToolRun run) =>
        run.Caller is Caller.Operator || run.IsApprovedByUser || !run.Turn.Tainted;

    private static string[] SplitWords(string text) =>
        [
            .. text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)
                .Select(w => w.Trim('"', '\'', '.', ',', ';', ':', '?', '!', '(', ')'))
                .Where(w => w.Length > 0),
        ];
}
