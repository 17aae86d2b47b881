using System.Buffers;
using System.Numerics.Tensors;

namespace Jarvis.Server.Assistant.Memory;

/// <summary>
/// Universal Sentence Encoder Lite. Maps a sentence to a 512-dimensional embedding; similar sentences have a high
/// cosine similarity.
/// </summary>
internal sealed class SentenceEncoder(EncoderWeights weights, SentencePieceTokenizer tokenizer) : IDisposable
{
    public const int Dimensions = 512;
    private const int TokenDimensions = 256;
    private const int HiddenDimensions = 1_536;
    private const int AttentionHeads = 4;
    private const int MaxTokens = 128;

    /// <summary>
    /// The number of weights that are read at once. A block stays in the CPU cache while it is applied to all tokens.
    /// </summary>
    private const int WeightBlockSize = 32 * HiddenDimensions;
    private const string ModelPrefix = "module/Encoder_en/";
    private const string GraphPrefix = "module_apply_default/Encoder_en/KonaTransformer/Encode/";
    private const string ConcatSuffix = "/ConcatPartitions/concat";

    /// <exception cref="IOException">A file is missing or cannot be read.</exception>
    /// <exception cref="InvalidDataException">The files are inconsistent or belong to another model.</exception>
    public static SentenceEncoder Open(string folder)
    {
        var tokenizer = SentencePieceTokenizer.Read(File.ReadAllBytes(Path.Combine(folder, "vocab.json")));
        var encoder = new SentenceEncoder(new(folder), tokenizer);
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
                $"The weights in {folder} are not those of Universal Sentence Encoder Lite. {e.Message}",
                e
            );
        }
        catch
        {
            encoder.Dispose();
            throw;
        }
    }

    /// <summary>Returns a unit vector, or all zeros for empty text.</summary>
    public float[] Encode(string text) => Encode(tokenizer.Tokenize(text));

    /// <summary>Encodes a tokenized text.</summary>
    private float[] Encode(List<int> tokenIds)
    {
        var embedding = new float[Dimensions];
        if (tokenIds.Count > MaxTokens)
        {
            tokenIds = tokenIds[..MaxTokens];
        }

        if (tokenIds.Count == 0)
        {
            return embedding;
        }

        using var scratch = new ScratchBuffers();
        var first = ApplyAttentionLayer(scratch, 0, EmbedTokens(scratch, tokenIds), TokenDimensions);
        TensorPrimitives.Add(first, ProjectFeedForward(scratch, 0, ExpandFeedForward(scratch, 0, first)), first);
        // Only the mean of the last layer is used. Its final projection is linear, so it is applied once to the mean
        // instead of to each token.
        var last = ApplyAttentionLayer(scratch, 1, first, Dimensions);
        var mean = ProjectFeedForward(scratch, 1, Mean(ExpandFeedForward(scratch, 1, last), HiddenDimensions));
        TensorPrimitives.Add(mean, Mean(last, Dimensions), mean);

        TensorPrimitives.Tanh(
            ApplyDense(
                scratch,
                $"{ModelPrefix}hidden_layers/tanh_layer_0/weights",
                $"{ModelPrefix}hidden_layers/tanh_layer_0/bias",
                mean,
                Dimensions,
                Dimensions
            ),
            embedding
        );
        TensorPrimitives.Divide(embedding, TensorPrimitives.Norm(embedding), embedding);
        return embedding;
    }

    public void Dispose() => weights.Dispose();

    /// <summary>Looks up the token embeddings and adds the sinusoidal position encoding.</summary>
    private Span<float> EmbedTokens(ScratchBuffers scratch, List<int> tokenIds)
    {
        var output = scratch.Rent(tokenIds.Count * TokenDimensions);
        var frequencies = scratch.Rent(TokenDimensions / 2);
        weights.Read(
            $"{GraphPrefix}TransformerStack/Layer_0/AddTimingSignal/TimingSignal/ExpandDims_1",
            0,
            frequencies
        );
        for (var index = 0; index < tokenIds.Count; index++)
        {
            var row = GetRow(output, index, TokenDimensions);
            weights.Read("module/Embeddings_en", tokenIds[index] * TokenDimensions, row);
            // The model adds each embedding to itself.
            TensorPrimitives.Multiply(row, 2, row);
            for (var i = 0; i < frequencies.Length; i++)
            {
                row[i] += MathF.Sin(index * frequencies[i]);
                row[frequencies.Length + i] += MathF.Cos(index * frequencies[i]);
            }
        }

        return output;
    }

    /// <summary>Applies multi-head self-attention with a residual connection.</summary>
    private Span<float> ApplyAttentionLayer(ScratchBuffers scratch, int layerIndex, Span<float> x, int size)
    {
        var layer = GetLayerPrefix(layerIndex);
        var kernels = $"{ModelPrefix}KonaTransformer/Encode/Layer_{layerIndex}/TransformerLayer/MultiheadAttention/";
        var attention = ComputeAttention(
            scratch,
            ApplyDense(
                scratch,
                $"{kernels}qkv_transform_single/kernel/part_0",
                $"{layer}MultiheadAttention/qkv_transform_single/bias{ConcatSuffix}",
                ApplyLayerNorm(scratch, $"{layer}layer_prepostprocess/layer_norm/layer_norm", x, size),
                size,
                3 * size
            ),
            size
        );
        var y = ApplyDense(
            scratch,
            $"{kernels}output_transform_single/kernel/part_0",
            $"{layer}MultiheadAttention/output_transform_single/bias{ConcatSuffix}",
            attention,
            size,
            Dimensions
        );
        TensorPrimitives.Add(
            y,
            size == Dimensions
                ? x
                : ApplyDense(
                    scratch,
                    $"{layer}dense/kernel{ConcatSuffix}",
                    $"{layer}dense/bias{ConcatSuffix}",
                    x,
                    size,
                    Dimensions
                ),
            y
        );
        return y;
    }

    /// <summary>
    /// Applies the first half of the feed-forward network to each token: layer norm, dense layer and ReLU.
    /// </summary>
    private Span<float> ExpandFeedForward(ScratchBuffers scratch, int layerIndex, Span<float> y)
    {
        var hidden = ApplyDense(
            scratch,
            $"{GetFeedForwardPrefix(layerIndex)}conv1/Tensordot/Reshape_1",
            $"{GetLayerPrefix(layerIndex)}FFN/conv1/bias{ConcatSuffix}",
            ApplyLayerNorm(
                scratch,
                $"{GetLayerPrefix(layerIndex)}FFN/layer_prepostprocess/layer_norm/layer_norm",
                y,
                Dimensions
            ),
            Dimensions,
            HiddenDimensions
        );
        TensorPrimitives.Max(hidden, 0, hidden);
        return hidden;
    }

    private Span<float> ProjectFeedForward(ScratchBuffers scratch, int layerIndex, Span<float> hidden) =>
        ApplyDense(
            scratch,
            $"{GetFeedForwardPrefix(layerIndex)}conv2/Tensordot/Reshape_1",
            $"{GetLayerPrefix(layerIndex)}FFN/conv2/bias{ConcatSuffix}",
            hidden,
            HiddenDimensions,
            Dimensions
        );

    private static string GetLayerPrefix(int layerIndex) => $"{GraphPrefix}Layer_{layerIndex}/TransformerLayer/";

    private static string GetFeedForwardPrefix(int layerIndex) =>
        $"{GraphPrefix}TransformerStack/Layer_{layerIndex}/TransformerLayer/FFN/";

    /// <summary>Computes the mean of the rows in place, overwriting the first row.</summary>
    private static Span<float> Mean(Span<float> rows, int size)
    {
        var mean = rows[..size];
        for (var index = 1; index < rows.Length / size; index++)
        {
            TensorPrimitives.Add(mean, GetRow(rows, index, size), mean);
        }

        TensorPrimitives.Divide(mean, rows.Length / size, mean);
        return mean;
    }

    /// <param name="scratch">The scratch buffers.</param>
    /// <param name="queryKeyValue">The query, key and value vectors of each token, concatenated.</param>
    /// <param name="size">The length of each of the three vectors.</param>
    private static Span<float> ComputeAttention(ScratchBuffers scratch, Span<float> queryKeyValue, int size)
    {
        var headSize = size / AttentionHeads;
        var count = queryKeyValue.Length / (3 * size);
        var attention = scratch.Rent(count * size);
        var attentionWeights = scratch.Rent(count);
        attention.Clear();
        for (var index = 0; index < count; index++)
        {
            for (var headOffset = 0; headOffset < size; headOffset += headSize)
            {
                for (var other = 0; other < count; other++)
                {
                    attentionWeights[other] =
                        TensorPrimitives.Dot<float>(
                            GetHead(queryKeyValue, index, headOffset),
                            GetHead(queryKeyValue, other, size + headOffset)
                        ) / MathF.Sqrt(headSize);
                }

                TensorPrimitives.SoftMax(attentionWeights, attentionWeights);
                var sum = attention.Slice(index * size + headOffset, headSize);
                for (var other = 0; other < count; other++)
                {
                    TensorPrimitives.MultiplyAdd(
                        GetHead(queryKeyValue, other, 2 * size + headOffset),
                        attentionWeights[other],
                        sum,
                        sum
                    );
                }
            }
        }

        return attention;

        ReadOnlySpan<float> GetHead(Span<float> matrix, int index, int headOffset) =>
            matrix.Slice(index * 3 * size + headOffset, headSize);
    }

    /// <summary>Normalizes each row to mean 0 and variance 1, then applies the learned scale and bias.</summary>
    private Span<float> ApplyLayerNorm(ScratchBuffers scratch, string name, Span<float> x, int size)
    {
        var scale = scratch.Rent(size);
        var bias = scratch.Rent(size);
        var output = scratch.Rent(x.Length);
        weights.Read($"{name}_scale{ConcatSuffix}", 0, scale);
        weights.Read($"{name}_bias{ConcatSuffix}", 0, bias);
        for (var index = 0; index < x.Length / size; index++)
        {
            var row = GetRow(output, index, size);
            TensorPrimitives.Subtract(
                GetRow(x, index, size),
                TensorPrimitives.Sum<float>(GetRow(x, index, size)) / size,
                row
            );
            TensorPrimitives.Divide(row, MathF.Sqrt(TensorPrimitives.SumOfSquares<float>(row) / size + 1e-6f), row);
            TensorPrimitives.MultiplyAdd(row, scale, bias, row);
        }

        return output;
    }

    /// <summary>Multiplies each row by a weight matrix, which is read block by block, and adds a bias.</summary>
    private Span<float> ApplyDense(
        ScratchBuffers scratch,
        string kernel,
        string bias,
        Span<float> x,
        int inputSize,
        int outputSize
    )
    {
        var count = x.Length / inputSize;
        var rows = WeightBlockSize / outputSize;
        var output = scratch.Rent(count * outputSize);
        weights.Read(bias, 0, GetRow(output, 0, outputSize));
        for (var index = 1; index < count; index++)
        {
            GetRow(output, 0, outputSize).CopyTo(GetRow(output, index, outputSize));
        }

        for (var first = 0; first < inputSize; first += rows)
        {
            var block = scratch.Weights[..(Math.Min(rows, inputSize - first) * outputSize)];
            weights.Read(kernel, first * outputSize, block);
            MatrixProduct.Add(x[first..], inputSize, block, outputSize, output);
        }

        return output;
    }

    private static Span<float> GetRow(Span<float> matrix, int index, int size) => matrix.Slice(index * size, size);

    /// <summary>Pooled scratch buffers for encoding one sentence (about 1 MB).</summary>
    private sealed class ScratchBuffers : IDisposable
    {
        private readonly List<float[]> _rented = [ArrayPool<float>.Shared.Rent(WeightBlockSize)];

        public Span<float> Weights => _rented[0];

        /// <summary>Rents a buffer. Its contents are not cleared.</summary>
        public Span<float> Rent(int length)
        {
            _rented.Add(ArrayPool<float>.Shared.Rent(length));
            return _rented[^1].AsSpan(0, length);
        }

        public void Dispose()
        {
            foreach (var buffer in _rented)
            {
                ArrayPool<float>.Shared.Return(buffer);
            }
        }
    }
}
