using System.Buffers;
using System.Numerics.Tensors;

namespace Jarvis.Server.Memory;

/// <summary>Universal Sentence Encoder Lite: gives a sentence 512 numbers, a direction that is much the same for what means much the same.</summary>
internal sealed class SentenceEncoder(EncoderWeights weights, SentencePieces pieces) : IDisposable
{
    public const int Size = 512;
    private const int Embedded = 256;
    private const int Hidden = 1_536;
    private const int Heads = 4;
    private const int MostPieces = 128;

    /// <summary>Numbers of a matrix that are read at once: they stay in the processor's cache while all pieces go through them.</summary>
    private const int Block = 32 * Hidden;
    private const string Model = "module/Encoder_en/";
    private const string Applied = "module_apply_default/Encoder_en/KonaTransformer/Encode/";
    private const string Whole = "/ConcatPartitions/concat";

    /// <exception cref="IOException">A file is missing or cannot be read.</exception>
    /// <exception cref="InvalidDataException">The files do not belong together, or are another model's.</exception>
    public static SentenceEncoder Open(string folder)
    {
        var pieces = SentencePieces.Read(File.ReadAllBytes(Path.Combine(folder, "vocab.json")));
        var encoder = new SentenceEncoder(new(folder), pieces);
        try
        {
            // Encoding reads every tensor, so a missing one is detected here. Zeroed or invalid weights give
            // unrelated words the same embedding, or NaN.
            if (TensorPrimitives.Dot<float>(encoder.Encode("backup"), encoder.Encode("dog")) is not < 0.99f)
            {
                throw new InvalidDataException($"The weights in {folder} are corrupt.");
            }

            return encoder;
        }
        catch (KeyNotFoundException e)
        {
            encoder.Dispose();
            throw new InvalidDataException(
                $"{folder} holds the weights of another model than Universal Sentence Encoder Lite. {e.Message}",
                e
            );
        }
        catch
        {
            encoder.Dispose();
            throw;
        }
    }

    /// <summary>A vector of length 1; all zeros for no text.</summary>
    public float[] Encode(string text) => Encode(pieces.Split(text));

    /// <summary>The same for a text that is cut into pieces.</summary>
    private float[] Encode(List<int> ids)
    {
        var meaning = new float[Size];
        if (ids.Count > MostPieces)
        {
            ids = ids[..MostPieces];
        }

        if (ids.Count == 0)
        {
            return meaning;
        }

        using var room = new Room();
        var first = Attended(room, 0, Embed(room, ids), Embedded);
        TensorPrimitives.Add(first, Narrowed(room, 0, Widened(room, 0, first)), first);
        // Of the last layer only the mean counts, and its last step gives the same for the mean as for each piece.
        var last = Attended(room, 1, first, Size);
        var mean = Narrowed(room, 1, Mean(Widened(room, 1, last), Hidden));
        TensorPrimitives.Add(mean, Mean(last, Size), mean);

        TensorPrimitives.Tanh(
            Through(
                room,
                $"{Model}hidden_layers/tanh_layer_0/weights",
                $"{Model}hidden_layers/tanh_layer_0/bias",
                mean,
                Size,
                Size
            ),
            meaning
        );
        TensorPrimitives.Divide(meaning, TensorPrimitives.Norm(meaning), meaning);
        return meaning;
    }

    public void Dispose() => weights.Dispose();

    /// <summary>What each piece means by itself, and where it stands as waves of many lengths.</summary>
    private Span<float> Embed(Room room, List<int> ids)
    {
        var made = room.For(ids.Count * Embedded);
        var waves = room.For(Embedded / 2);
        weights.Read($"{Applied}TransformerStack/Layer_0/AddTimingSignal/TimingSignal/ExpandDims_1", 0, waves);
        for (var at = 0; at < ids.Count; at++)
        {
            var row = Row(made, at, Embedded);
            weights.Read("module/Embeddings_en", ids[at] * Embedded, row);
            // The model adds them to themselves.
            TensorPrimitives.Multiply(row, 2, row);
            for (var i = 0; i < waves.Length; i++)
            {
                row[i] += MathF.Sin(at * waves[i]);
                row[waves.Length + i] += MathF.Cos(at * waves[i]);
            }
        }

        return made;
    }

    /// <summary>Each piece looks at all others; what it was before is added.</summary>
    private Span<float> Attended(Room room, int number, Span<float> x, int size)
    {
        var (layer, kernels) = (
            Layer(number),
            $"{Model}KonaTransformer/Encode/Layer_{number}/TransformerLayer/MultiheadAttention/"
        );
        var seen = Attend(
            room,
            Through(
                room,
                $"{kernels}qkv_transform_single/kernel/part_0",
                $"{layer}MultiheadAttention/qkv_transform_single/bias{Whole}",
                Normal(room, $"{layer}layer_prepostprocess/layer_norm/layer_norm", x, size),
                size,
                3 * size
            ),
            size
        );
        var y = Through(
            room,
            $"{kernels}output_transform_single/kernel/part_0",
            $"{layer}MultiheadAttention/output_transform_single/bias{Whole}",
            seen,
            size,
            Size
        );
        TensorPrimitives.Add(
            y,
            size == Size ? x : Through(room, $"{layer}dense/kernel{Whole}", $"{layer}dense/bias{Whole}", x, size, Size),
            y
        );
        return y;
    }

    /// <summary>Each piece is thought over by itself, in more numbers.</summary>
    private Span<float> Widened(Room room, int number, Span<float> y)
    {
        var hidden = Through(
            room,
            $"{Stack(number)}conv1/Tensordot/Reshape_1",
            $"{Layer(number)}FFN/conv1/bias{Whole}",
            Normal(room, $"{Layer(number)}FFN/layer_prepostprocess/layer_norm/layer_norm", y, Size),
            Size,
            Hidden
        );
        TensorPrimitives.Max(hidden, 0, hidden);
        return hidden;
    }

    private Span<float> Narrowed(Room room, int number, Span<float> hidden) =>
        Through(
            room,
            $"{Stack(number)}conv2/Tensordot/Reshape_1",
            $"{Layer(number)}FFN/conv2/bias{Whole}",
            hidden,
            Hidden,
            Size
        );

    private static string Layer(int number) => $"{Applied}Layer_{number}/TransformerLayer/";

    private static string Stack(int number) => $"{Applied}TransformerStack/Layer_{number}/TransformerLayer/FFN/";

    /// <summary>The mean of rows, in the place of the first.</summary>
    private static Span<float> Mean(Span<float> rows, int size)
    {
        var mean = rows[..size];
        for (var at = 1; at < rows.Length / size; at++)
        {
            TensorPrimitives.Add(mean, Row(rows, at, size), mean);
        }

        TensorPrimitives.Divide(mean, rows.Length / size, mean);
        return mean;
    }

    /// <param name="room">Where it is reckoned.</param>
    /// <param name="asked">Of each piece what it looks for, what it is found by, and what it gives, one after another.</param>
    /// <param name="size">Numbers in each of the three.</param>
    private static Span<float> Attend(Room room, Span<float> asked, int size)
    {
        var (head, count) = (size / Heads, asked.Length / (3 * size));
        var seen = room.For(count * size);
        var shares = room.For(count);
        seen.Clear();
        for (var at = 0; at < count; at++)
        {
            for (var from = 0; from < size; from += head)
            {
                for (var other = 0; other < count; other++)
                {
                    shares[other] =
                        TensorPrimitives.Dot<float>(Part(asked, at, from), Part(asked, other, size + from))
                        / MathF.Sqrt(head);
                }

                TensorPrimitives.SoftMax(shares, shares);
                var sum = seen.Slice(at * size + from, head);
                for (var other = 0; other < count; other++)
                {
                    TensorPrimitives.MultiplyAdd(Part(asked, other, 2 * size + from), shares[other], sum, sum);
                }
            }
        }

        return seen;

        ReadOnlySpan<float> Part(Span<float> of, int at, int from) => of.Slice(at * 3 * size + from, head);
    }

    /// <summary>Each row moved to a mean of 0 and a spread of 1, then as the model scales it.</summary>
    private Span<float> Normal(Room room, string name, Span<float> x, int size)
    {
        var scale = room.For(size);
        var bias = room.For(size);
        var made = room.For(x.Length);
        weights.Read($"{name}_scale{Whole}", 0, scale);
        weights.Read($"{name}_bias{Whole}", 0, bias);
        for (var at = 0; at < x.Length / size; at++)
        {
            var row = Row(made, at, size);
            TensorPrimitives.Subtract(Row(x, at, size), TensorPrimitives.Sum<float>(Row(x, at, size)) / size, row);
            TensorPrimitives.Divide(row, MathF.Sqrt(TensorPrimitives.SumOfSquares<float>(row) / size + 1e-6f), row);
            TensorPrimitives.MultiplyAdd(row, scale, bias, row);
        }

        return made;
    }

    /// <summary>Each row times a matrix, whose rows are read a block at a time, plus a bias.</summary>
    private Span<float> Through(Room room, string kernel, string bias, Span<float> x, int from, int to)
    {
        var (count, rows) = (x.Length / from, Block / to);
        var made = room.For(count * to);
        weights.Read(bias, 0, Row(made, 0, to));
        for (var at = 1; at < count; at++)
        {
            Row(made, 0, to).CopyTo(Row(made, at, to));
        }

        for (var first = 0; first < from; first += rows)
        {
            var block = room.Weights[..(Math.Min(rows, from - first) * to)];
            weights.Read(kernel, first * to, block);
            MatrixProduct.Add(x[first..], from, block, to, made);
        }

        return made;
    }

    private static Span<float> Row(Span<float> of, int at, int size) => of.Slice(at * size, size);

    /// <summary>Pooled scratch buffers for encoding one sentence (about 1 MB).</summary>
    private sealed class Room : IDisposable
    {
        private readonly List<float[]> _rented = [ArrayPool<float>.Shared.Rent(Block)];

        public Span<float> Weights => _rented[0];

        /// <summary>Not cleared.</summary>
        public Span<float> For(int numbers)
        {
            _rented.Add(ArrayPool<float>.Shared.Rent(numbers));
            return _rented[^1].AsSpan(0, numbers);
        }

        public void Dispose()
        {
            foreach (var one in _rented)
            {
                ArrayPool<float>.Shared.Return(one);
            }
        }
    }
}
