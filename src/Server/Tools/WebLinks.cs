using System.Collections.Concurrent;
using Jarvis.Safety;

namespace Jarvis.Server.Tools;

/// <summary>The addresses that were found in a conversation. Who has read text from outside may ask for these, and for none that it makes up:
/// into such an address it could write what nobody outside should know.</summary>
internal sealed class WebLinks
{
    private const int MostConversations = 200;
    private const int MostLinks = 500;
    private readonly ConcurrentDictionary<string, ConcurrentQueue<string>> _found = new(StringComparer.Ordinal);

    public void Add(Turn turn, IEnumerable<string> urls)
    {
        if (_found.Count >= MostConversations)
        {
            _found.Clear();
        }

        var here = _found.GetOrAdd(turn.Conversation, _ => new());
        foreach (var url in urls)
        {
            here.Enqueue(url);
        }

        while (here.Count > MostLinks)
        {
            here.TryDequeue(out _);
        }
    }

    /// <exception cref="UrlRefusedException">Nobody found it or named it.</exception>
    public void Judge(PublicUrl url, ToolRun run)
    {
        if (IsFree(run) || run.Turn.Said?.Contains(url.Text, StringComparison.OrdinalIgnoreCase) is true)
        {
            return;
        }

        if (_found.GetValueOrDefault(run.Turn.Conversation)?.Contains(url.Value.AbsoluteUri) is true)
        {
            return;
        }

        throw new UrlRefusedException(
            $"{url.Value.Host} is not asked: text from outside was read, and this address was neither found by a search or on a page nor named by the operator."
        );
    }

    /// <summary>What may be searched for. Who has read text from outside may choose among the operator's own words, which are sent as they wrote them.</summary>
    /// <exception cref="ReadFailedException">There are others among them.</exception>
    public static string Judge(string query, ToolRun run)
    {
        if (IsFree(run))
        {
            return query;
        }

        var said = WordsOf(run.Turn.Said ?? "");
        var (chosen, at) = (new List<string>(), 0);
        foreach (var word in WordsOf(query))
        {
            at = Array.FindIndex(said, at, s => s.Equals(word, StringComparison.OrdinalIgnoreCase)) + 1;
            if (at == 0)
            {
                break;
            }

            chosen.Add(said[at - 1]);
        }

        return at > 0
            ? string.Join(' ', chosen)
            : throw new ReadFailedException(
                "That is not searched for: text from outside was read, and from then on a search is made of words of the operator's message alone, in their order."
            );
    }

    private static bool IsFree(ToolRun run) => run.Caller is Caller.Operator || !run.Turn.Tainted;

    private static string[] WordsOf(string text) =>
        [
            .. text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)
                .Select(w => w.Trim('"', '\'', '.', ',', ';', ':', '?', '!', '(', ')'))
                .Where(w => w.Length > 0),
        ];
}
