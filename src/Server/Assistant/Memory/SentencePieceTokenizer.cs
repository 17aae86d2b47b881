using System.Text;
using System.Text.Json;

namespace Jarvis.Server.Assistant.Memory;

/// <summary>SentencePiece unigram tokenizer. Splits a text into the most likely sequence of subword tokens.</summary>
internal sealed class SentencePieceTokenizer
{
    private const char SpaceMarker = '\u2581';
    private const int ReservedTokenCount = 6;
    private readonly Dictionary<string, (int Id, float Score)>.AlternateLookup<ReadOnlySpan<char>> _pieces;
    private readonly int _maxPieceLength;

    private SentencePieceTokenizer(Dictionary<string, (int Id, float Score)> pieces)
    {
        _pieces = pieces.GetAlternateLookup<ReadOnlySpan<char>>();
        _maxPieceLength = pieces.Keys.Max(p => p.Length);
    }

    /// <param name="utf8">
    /// A JSON array of [piece, log probability] pairs. The first six entries are reserved tokens.
    /// </param>
    public static SentencePieceTokenizer Read(ReadOnlyMemory<byte> utf8)
    {
        using var list = JsonDocument.Parse(utf8);
        var pieces = new Dictionary<string, (int, float)>(StringComparer.Ordinal);
        // Some pieces occur twice; the last entry wins.
        foreach (var (id, piece) in list.RootElement.EnumerateArray().Index().Skip(ReservedTokenCount))
        {
            pieces[piece[0].GetString()!] = (id, piece[1].ValueKind is JsonValueKind.Number ? piece[1].GetSingle() : 0);
        }

        return new(pieces);
    }

    /// <summary>Returns the token IDs. A run of unknown characters becomes a single 0.</summary>
    public List<int> Tokenize(string input)
    {
        if (input.Length == 0)
        {
            return [];
        }

        var text = SpaceMarker + input.Normalize(NormalizationForm.FormKC).Replace(' ', SpaceMarker);
        var best = new (float Score, int Id, int Length)[text.Length + 1];
        for (var end = 1; end <= text.Length; end++)
        {
            best[end].Length = 1;
            for (var start = Math.Max(0, end - _maxPieceLength); start < end; start++)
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
