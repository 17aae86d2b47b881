using System.Numerics.Tensors;
using System.Text.RegularExpressions;
using Jarvis.Platform.Core;
using Microsoft.ML.OnnxRuntime;
using Microsoft.ML.Tokenizers;

namespace Jarvis.Platform.Search;

/// <summary>
/// all-MiniLM-L6-v2 on ONNX Runtime. Maps a sentence to an embedding; similar sentences have a high cosine similarity.
/// </summary>
internal sealed partial class SentenceEncoder(InferenceSession session, BertTokenizer tokenizer) : IDisposable
{
    public const string Name = "all-MiniLM-L6-v2";
    public const string ModelFile = "minilm.onnx";
    public const string VocabularyFile = "minilm-vocab.txt";
    public const int Dimensions = 384;
    private const int MaxTokens = 128;

    private static readonly string[] InputNames = ["input_ids", "attention_mask", "token_type_ids"];
    private static readonly string[] OutputNames = ["last_hidden_state"];

    /// <exception cref="IOException">A file is missing or cannot be read.</exception>
    /// <exception cref="UnauthorizedAccessException">A file cannot be read.</exception>
    /// <exception cref="InvalidDataException">The files are damaged or belong to another model.</exception>
    /// <exception cref="DllNotFoundException">ONNX Runtime is missing or damaged.</exception>
    public static SentenceEncoder Open(string folder)
    {
        var tokenizer = OpenTokenizer(Path.Combine(folder, VocabularyFile));
        var file = Path.Combine(folder, ModelFile);
        // ONNX Runtime reports a missing file like a damaged one.
        File.OpenHandle(file).Dispose();
        OnnxEnvironment.Initialize();
        SentenceEncoder? encoder = null;
        try
        {
            using var options = OnnxEnvironment.CreateSessionOptions();
            encoder = new(new(file, options), tokenizer);
            // Loading converts the 8-bit weights in several steps.
            OnnxEnvironment.ReleaseFreeMemory();
            // Zeroed or invalid weights give unrelated words the same embedding, or NaN.
            var similarity = TensorPrimitives.Dot<float>(encoder.Encode("backup"), encoder.Encode("dog"));
            return similarity < 0.9f ? encoder : throw new InvalidDataException("The weights are corrupt.");
        }
        catch (Exception e) when (e is OnnxRuntimeException or ArgumentException or InvalidDataException)
        {
            encoder?.Dispose();
            throw new InvalidDataException($"{file} is damaged or is not {Name}.", e);
        }
    }

    /// <exception cref="InvalidDataException">The file is not the vocabulary of a BERT model.</exception>
    internal static BertTokenizer OpenTokenizer(string file)
    {
        // Unlike the model's reference, the library's basic tokenization drops symbols and joins words across lines.
        var options = new BertOptions
        {
            ApplyBasicTokenization = false,
            SplitOnSpecialTokens = false,
            Normalizer = LowerCaseNormalizer.Instance,
            PreTokenizer = new RegexPreTokenizer(WordOrSymbol, specialTokens: null),
        };
        try
        {
            return BertTokenizer.Create(file, options);
        }
        catch (ArgumentException e)
        {
            throw new InvalidDataException($"{file} is damaged or is not the vocabulary of {Name}.", e);
        }
    }

    /// <summary>Returns a unit vector, or all zeros for empty text.</summary>
    public float[] Encode(string text)
    {
        var embedding = new float[Dimensions];
        if (string.IsNullOrWhiteSpace(text))
        {
            return embedding;
        }

        long[] tokens = [.. tokenizer.EncodeToIds(text, MaxTokens, out _, out _)];
        long[] shape = [1, tokens.Length];
        using var options = new RunOptions();
        using var ids = OrtValue.CreateTensorValueFromMemory(tokens, shape);
        using var mask = OrtValue.CreateTensorValueFromMemory(Array.ConvertAll(tokens, _ => 1L), shape);
        using var types = OrtValue.CreateTensorValueFromMemory(new long[tokens.Length], shape);
        using var outputs = session.Run(options, InputNames, [ids, mask, types], OutputNames);

        // The embedding is the mean of the token states.
        var states = outputs[0].GetTensorDataAsSpan<float>();
        for (var token = 0; token < tokens.Length; token++)
        {
            TensorPrimitives.Add(embedding, states.Slice(token * Dimensions, Dimensions), embedding);
        }

        TensorPrimitives.Divide(embedding, TensorPrimitives.Norm(embedding), embedding);
        return embedding;
    }

    public void Dispose()
    {
        session.Dispose();
        OnnxEnvironment.ReleaseFreeMemory();
    }

    [GeneratedRegex(@"[\p{L}\p{Nd}]+|[\p{P}\p{S}]|\p{Cs}{1,2}")]
    private static partial Regex WordOrSymbol { get; }
}
