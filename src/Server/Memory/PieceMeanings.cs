using System.Numerics.Tensors;
using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Jarvis.Server.Memory;

/// <summary>What the encoder makes of each piece of a word by itself, in a file with a row for each. Their sum comes near the meaning of a
/// sentence and takes next to no time. A row of zeros is not reckoned yet.</summary>
/// <exception cref="IOException">The file cannot be read or written.</exception>
/// <exception cref="UnauthorizedAccessException">The file cannot be opened.</exception>
internal sealed class PieceMeanings(SentenceEncoder encoder, string path) : IDisposable
{
    public const string Name = "piece-meanings.cache";
    public const int RowBytes = SentenceEncoder.Size * 2;

    /// <summary>The row of what all pieces have in common, and which so tells nothing; no piece has this number.</summary>
    private const int Common = 0;
    private const int Sampled = 20;
    private const int MostPerWord = 12;

    /// <summary>A word whose logarithm of likelihood is below this counts in full, a more common one less.</summary>
    private const float Rare = -11;
    private const float OfCutWords = 0.7f;

    // A piece alone is read as anything; among these words it is read as it would be here.
    private readonly (List<int> Before, List<int> After) _around = (
        encoder.Pieces.Split("The"),
        encoder.Pieces.Split("of the server.")
    );
    private readonly SafeFileHandle _file = File.OpenHandle(path, FileMode.OpenOrCreate, FileAccess.ReadWrite);

    /// <summary>A vector of length 1; all zeros where no word is made of pieces, null while a row of them is missing.</summary>
    /// <param name="words">Those of a sentence that say something.</param>
    public float[]? Of(IEnumerable<string> words)
    {
        var meaning = new float[SentenceEncoder.Size];
        Span<float> row = stackalloc float[SentenceEncoder.Size],
            sum = stackalloc float[SentenceEncoder.Size];
        foreach (var word in words)
        {
            var (ids, likelihood) = (encoder.Pieces.Split(word.ToLowerInvariant()), 0f);
            sum.Clear();
            foreach (var id in ids.Where(id => id != Common).Take(MostPerWord))
            {
                var (letters, score) = encoder.Pieces[id];
                if (!TryRead(id, row))
                {
                    return null;
                }

                // The longer a piece, the more of the word it is.
                TensorPrimitives.MultiplyAdd(row, letters * letters, sum, sum);
                likelihood += score;
            }

            var weight = MathF.Pow(Math.Clamp(likelihood / Rare, 0, 1), 1.5f) * (ids.Count == 1 ? 1 : OfCutWords);
            if (TensorPrimitives.Norm<float>(sum) is > 0 and var length)
            {
                TensorPrimitives.MultiplyAdd(sum, weight / length, meaning, meaning);
            }
        }

        if (TensorPrimitives.Norm<float>(meaning) is > 0 and var all)
        {
            TensorPrimitives.Divide(meaning, all, meaning);
        }

        return meaning;
    }

    /// <summary>Reckons those of these rows that are missing, some milliseconds each. For one caller at a time.</summary>
    public void Complete(IEnumerable<int> ids, CancellationToken cancellationToken)
    {
        var (common, row) = (new float[SentenceEncoder.Size], new float[SentenceEncoder.Size]);
        var some = encoder.Pieces.Ids.Where((_, i) => i % Sampled == 0).ToList();
        foreach (var id in some)
        {
            TensorPrimitives.MultiplyAdd(Among(id), 1f / some.Count, common, common);
        }

        // Other weights or other words around a piece show in this row, and none of the others would be right.
        if (!TryRead(Common, row) || TensorPrimitives.Distance<float>(row, common) is not <= 1e-3f)
        {
            RandomAccess.SetLength(_file, 0);
            Write(Common, common);
        }

        foreach (var id in ids.Where(id => !TryRead(id, row)))
        {
            TensorPrimitives.Subtract(Among(id), common, row);
            Write(id, row);
        }

        float[] Among(int id)
        {
            cancellationToken.ThrowIfCancellationRequested();
            return encoder.Encode([.. _around.Before, id, .. _around.After]);
        }
    }

    public void Dispose() => _file.Dispose();

    private bool TryRead(int id, Span<float> row)
    {
        Span<Half> kept = stackalloc Half[SentenceEncoder.Size];
        var bytes = MemoryMarshal.AsBytes(kept);
        if (RandomAccess.Read(_file, bytes, (long)id * RowBytes) < RowBytes || !bytes.ContainsAnyExcept((byte)0))
        {
            return false;
        }

        TensorPrimitives.ConvertToSingle(kept, row);
        return true;
    }

    private void Write(int id, ReadOnlySpan<float> row)
    {
        Span<Half> kept = stackalloc Half[SentenceEncoder.Size];
        TensorPrimitives.ConvertToHalf(row, kept);
        RandomAccess.Write(_file, MemoryMarshal.AsBytes(kept), (long)id * RowBytes);
    }
}
