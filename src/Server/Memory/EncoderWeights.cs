using System.Runtime.InteropServices;
using System.Text.Json;
using Microsoft.Win32.SafeHandles;

namespace Jarvis.Server.Memory;

/// <summary>The numbers of a model in the files that TensorFlow.js reads. They are read when they are needed and never held: the system
/// keeps the files at hand as long as it has room.</summary>
internal sealed class EncoderWeights : IDisposable
{
    private readonly List<(SafeFileHandle File, long Start, long End)> _parts = [];
    private readonly Dictionary<string, long> _starts = new(StringComparer.Ordinal);

    /// <exception cref="IOException">A file is missing or cannot be read.</exception>
    /// <exception cref="InvalidDataException">They are not what belongs together.</exception>
    public EncoderWeights(string folder)
    {
        using var model = JsonDocument.Parse(File.ReadAllBytes(Path.Combine(folder, "model.json")));
        var group = model.RootElement.GetProperty("weightsManifest")[0];
        var start = 0L;
        foreach (var weight in group.GetProperty("weights").EnumerateArray())
        {
            _starts[weight.GetProperty("name").GetString()!] = start;
            start += weight
                .GetProperty("shape")
                .EnumerateArray()
                .Aggregate((long)sizeof(float), (size, side) => size * side.GetInt64());
        }

        var end = 0L;
        try
        {
            foreach (var path in group.GetProperty("paths").EnumerateArray())
            {
                var file = File.OpenHandle(Path.Combine(folder, path.GetString()!), options: FileOptions.RandomAccess);
                _parts.Add((file, end, end += RandomAccess.GetLength(file)));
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
            $"{folder} holds {end:N0} bytes of weights, and model.json tells of {start:N0}."
        );
    }

    /// <summary>Reads numbers of a tensor, from the one at an index on.</summary>
    public void Read(string tensor, int from, Span<float> to)
    {
        var bytes = MemoryMarshal.AsBytes(to);
        var at = _starts[tensor] + (long)from * sizeof(float);
        foreach (var (file, start, end) in _parts)
        {
            while (bytes.Length > 0 && at >= start && at < end)
            {
                var read = RandomAccess.Read(file, bytes[..(int)Math.Min(bytes.Length, end - at)], at - start);
                if (read == 0)
                {
                    throw new EndOfStreamException("A weights file was truncated after it was opened.");
                }

                bytes = bytes[read..];
                at += read;
            }
        }
    }

    public void Dispose()
    {
        foreach (var (file, _, _) in _parts)
        {
            file.Dispose();
        }
    }
}
