using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text;
using Jarvis.Platform.Core;

namespace Jarvis.Platform.Search;

/// <summary>
/// Stores the embeddings of the index's texts in the data folder, so that each is computed once per installation. The
/// file is a series of records: a hash of the model's name and the text, the vector, and a checksum of both.
/// </summary>
internal sealed partial class EmbeddingCache(EmbeddingModel model, DataFolder data, ILogger<EmbeddingCache> log)
{
    public const string FileName = "search-embeddings.cache";

    private const int VectorBytes = SentenceEncoder.Dimensions * sizeof(float);
    private const int RecordBytes = (2 * SHA256.HashSizeInBytes) + VectorBytes;

    /// <summary>Returns the embedding of every text, or null if the model is unavailable.</summary>
    public Dictionary<string, float[]>? GetOrCompute(IEnumerable<string> texts, CancellationToken cancellationToken)
    {
        var stored = Load();
        var vectors = new Dictionary<string, float[]>(StringComparer.Ordinal);
        var hasChanged = false;
        foreach (var text in texts.Distinct(StringComparer.Ordinal))
        {
            cancellationToken.ThrowIfCancellationRequested();
            if (!stored.TryGetValue(Convert.ToHexString(GetKey(text)), out var vector))
            {
                hasChanged = true;
                vector = model.Encode(text);
            }

            if (vector is null)
            {
                return null;
            }

            vectors[text] = vector;
        }

        if (hasChanged)
        {
            Save(vectors);
        }

        return vectors;
    }

    private static byte[] GetKey(string text) =>
        SHA256.HashData(Encoding.UTF8.GetBytes($"{SentenceEncoder.Name} {text}"));

    /// <summary>Skips damaged records, which are then computed again.</summary>
    private Dictionary<string, float[]> Load()
    {
        var stored = new Dictionary<string, float[]>(StringComparer.Ordinal);
        try
        {
            using var file = File.OpenRead(data.File(FileName));
            var record = new byte[RecordBytes];
            while (file.ReadAtLeast(record, RecordBytes, throwOnEndOfStream: false) == RecordBytes)
            {
                var content = record.AsSpan(..^SHA256.HashSizeInBytes);
                if (record.AsSpan(content.Length).SequenceEqual(SHA256.HashData(content)))
                {
                    var key = Convert.ToHexString(content[..^VectorBytes]);
                    stored[key] = [.. MemoryMarshal.Cast<byte, float>(content[^VectorBytes..])];
                }
            }
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // The file does not exist before the first search.
        }

        return stored;
    }

    private void Save(Dictionary<string, float[]> vectors)
    {
        var options = new FileStreamOptions { Mode = FileMode.Create, Access = FileAccess.Write };
        if (!OperatingSystem.IsWindows())
        {
            options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        }

        try
        {
            using var file = new FileStream(data.File(FileName), options);
            foreach (var (text, vector) in vectors)
            {
                byte[] content = [.. GetKey(text), .. MemoryMarshal.AsBytes(vector.AsSpan())];
                file.Write(content);
                file.Write(SHA256.HashData(content));
            }
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            LogNotSaved(FileName, e.Message);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Cannot write {File}, so the first search after each start takes longer: {Reason}"
    )]
    private partial void LogNotSaved(string file, string reason);
}
