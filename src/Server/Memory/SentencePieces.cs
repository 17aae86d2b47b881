using System.Text;
using System.Text.Json;

namespace Jarvis.Server.Memory;

/// <summary>Cuts a text into the pieces of words that an encoder knows, the likeliest way.</summary>
internal sealed class SentencePieces
{
    private const char Blank = '\u2581';
    private const int Reserved = 6;
    private readonly Dictionary<string, (int Id, float Score)>.AlternateLookup<ReadOnlySpan<char>> _pieces;
    private readonly int _longest;

    private SentencePieces(Dictionary<string, (int Id, float Score)> pieces)
    {
        _pieces = pieces.GetAlternateLookup<ReadOnlySpan<char>>();
        _longest = pieces.Keys.Max(p => p.Length);
    }

    /// <param name="utf8">A list of pairs, a piece and the logarithm of how likely it is; the first six stand for what is no piece.</param>
    public static SentencePieces Read(ReadOnlyMemory<byte> utf8)
    {
        using var list = JsonDocument.Parse(utf8);
        var pieces = new Dictionary<string, (int, float)>(StringComparer.Ordinal);
        // Some stand there twice; the last one counts.
        foreach (var (id, piece) in list.RootElement.EnumerateArray().Index().Skip(Reserved))
        {
            pieces[piece[0].GetString()!] = (id, piece[1].ValueKind is JsonValueKind.Number ? piece[1].GetSingle() : 0);
        }

        return new(pieces);
    }

    /// <summary>The numbers of its pieces; 0 for a run of what is none.</summary>
    public List<int> Split(string given)
    {
        if (given.Length == 0)
        {
            return [];
        }

        var text = Blank + given.Normalize(NormalizationForm.FormKC).Replace(' ', Blank);
        var best = new (float Score, int Id, int Length)[text.Length + 1];
        for (var end = 1; end <= text.Length; end++)
        {
            best[end].Length = 1;
            for (var start = Math.Max(0, end - _longest); start < end; start++)
            {
                if (!_pieces.TryGetValue(text.AsSpan(start, end - start), out var piece))
                {
                    continue;
                }

                var score = piece.Score + best[start].Score;
                if (best[end].Score == 0 || score >= best[end].Score)
                {
                    best[end] = (score, piece.Id, end - start);
                }
            }
        }

        var ids = new List<int>();
        for (var end = text.Length; end > 0; end -= best[end].Length)
        {
            if (best[end].Id != 0 || ids is [] or [.., not 0])
            {
                ids.Add(best[end].Id);
            }
        }

        ids.Reverse();
        return ids;
    }
}
