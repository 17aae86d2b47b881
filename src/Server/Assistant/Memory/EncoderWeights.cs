using System.Runtime.InteropServices;
using System.Text.Json;
using Microsoft.Win32.SafeHandles;

namespace Jarvis.Server.Assistant.Memory;

/// <summary>
/// Model weights in the TensorFlow.js file format. They are read on demand instead of being held in memory, which
/// leaves caching to the operating system.
/// </summary>
internal sealed class EncoderWeights : IDisposable
{
    private readonly List<(SafeFileHandle File, long Start, long End)> _shards = [];
    private readonly Dictionary<string, long> _tensorOffsets = new(StringComparer.Ordinal);

    /// <exception cref="IOException">A file is missing or cannot be read.</exception>
    /// <exception cref="InvalidDataException">The weight files do not match model.json.</exception>
    public EncoderWeights(string folder)
    {
        using var model = JsonDocument.Parse(File.ReadAllBytes(Path.Combine(folder, "model.json")));
        var group = model.RootElement.GetProperty("weightsManifest")[0];
        var start = 0L;
        foreach (var weight in group.GetProperty("weights").EnumerateArray())
        {
            _tensorOffsets[weight.GetProperty("name").GetString()!] = start;
            start += weight
                .GetProperty("shape")
                .EnumerateArray()
                .Aggregate((long)sizeof(float), (size, dimension) => size * dimension.GetInt64());
        }

        var end = 0L;
        try
        {
            foreach (var path in group.GetProperty("paths").EnumerateArray())
            {
                var file = File.OpenHandle(Path.Combine(folder, path.GetString()!), options: FileOptions.RandomAccess);
                _shards.Add((file, end, end += RandomAccess.GetLength(file)));
            }
        }
        catch
        {
            Dispose();
            throw;
        }

        if (end == start)
        {
            return;
        }

        Dispose();
        throw new InvalidDataException(
            $"{folder} contains {end:N0} bytes of weights, but model.json declares {start:N0}."
        );
    }

    /// <summary>Reads consecutive elements of a tensor, starting at the given element index.</summary>
    public void Read(string tensor, int startIndex, Span<float> destination)
    {
        var bytes = MemoryMarshal.AsBytes(destination);
        var position = _tensorOffsets[tensor] + (long)startIndex * sizeof(float);
        foreach (var (file, start, end) in _shards)
        {
            while (bytes.Length > 0 && position >= start && position < end)
            {
                var bytesRead = RandomAccess.Read(
                    file,
                    bytes[..(int)Math.Min(bytes.Length, end - position)],
                    position - start
                );
                if (bytesRead == 0)
                {
                    throw new EndOfStreamException("A weights file was truncated after it was opened.");
                }

                bytes = bytes[bytesRead..];
                position += bytesRead;
            }
        }
    }

    public void Dispose()
    {
        foreach (var (file, _, _) in _shards)
        {
            file.Dispose();
        }
    }
}
