using System.Runtime.InteropServices;
using System.Text;

namespace Jarvis.Server.Tests.Assistant.Chat;

/// <summary>Writes a GGUF version 3 file whose tensors are 32-bit floats that all have one value.</summary>
internal sealed class GgufWriter
{
    private const int Alignment = 32;
    private const uint Float32Tensor = 0;

    private readonly List<(string Key, object Value)> _metadata = [];
    private readonly List<(string Name, long[] Dimensions)> _tensors = [];

    private enum GgufType : uint
    {
        UnsignedInteger = 4,
        SignedInteger = 5,
        Real = 6,
        Flag = 7,
        Text = 8,
        List = 9,
    }

    public void AddMetadata(string key, object value) => _metadata.Add((key, value));

    public void AddTensor(string name, params long[] dimensions) => _tensors.Add((name, dimensions));

    public void Save(string path, float weight)
    {
        using var file = File.Create(path);
        using var writer = new BinaryWriter(file);
        writer.Write("GGUF"u8);
        writer.Write(3u);
        writer.Write((long)_tensors.Count);
        writer.Write((long)_metadata.Count);
        foreach (var (key, value) in _metadata)
        {
            WriteValue(writer, key);
            writer.Write((uint)GetGgufType(value));
            WriteValue(writer, value);
        }

        long dataLength = 0;
        foreach (var (name, dimensions) in _tensors)
        {
            WriteValue(writer, name);
            writer.Write(dimensions.Length);
            Array.ForEach(dimensions, writer.Write);
            writer.Write(Float32Tensor);
            writer.Write(dataLength);
            dataLength += Align(dimensions.Aggregate((long)sizeof(float), (size, dimension) => size * dimension));
        }

        var weights = new float[dataLength / sizeof(float)];
        Array.Fill(weights, weight);
        writer.Write(new byte[Align(file.Position) - file.Position]);
        writer.Write(MemoryMarshal.AsBytes(weights.AsSpan()));
    }

    private static long Align(long length) => (length + Alignment - 1) / Alignment * Alignment;

    private static GgufType GetGgufType(object value) =>
        value switch
        {
            uint => GgufType.UnsignedInteger,
            int => GgufType.SignedInteger,
            float => GgufType.Real,
            bool => GgufType.Flag,
            string => GgufType.Text,
            Array => GgufType.List,
            _ => throw new ArgumentException($"GGUF has no type for {value.GetType()}.", nameof(value)),
        };

    private static void WriteValue(BinaryWriter writer, object value)
    {
        switch (value)
        {
            case uint number:
                writer.Write(number);
                break;
            case int number:
                writer.Write(number);
                break;
            case float number:
                writer.Write(number);
                break;
            case bool flag:
                writer.Write(flag);
                break;
            case string text:
                var bytes = Encoding.UTF8.GetBytes(text);
                writer.Write(bytes.LongLength);
                writer.Write(bytes);
                break;
            case Array items:
                writer.Write((uint)GetGgufType(items.GetValue(0)!));
                writer.Write(items.LongLength);
                foreach (var item in items)
                {
                    WriteValue(writer, item);
                }

                break;
        }
    }
}
