using System.Runtime.InteropServices;
using System.Text;

namespace Jarvis.Server.Voice.Audio;

/// <summary>Reads the weights from an ONNX file, which is a Protocol Buffers message.</summary>
internal static class OnnxFile
{
    private const int GraphField = 7;
    private const int NodeField = 1;
    private const int AttributeField = 5;
    private const int AttributeNameField = 1;
    private const int AttributeTensorField = 5;
    private const int AttributeGraphField = 6;
    private const int TensorNameField = 8;
    private const int TensorDataField = 9;

    /// <summary>Returns the named tensors of the main graph and of the "then" branches of its conditionals.</summary>
    /// <exception cref="InvalidDataException">The data is not an ONNX file with weights.</exception>
    public static Dictionary<string, float[]> ReadTensors(ReadOnlySpan<byte> file)
    {
        Dictionary<string, float[]> tensors = new(StringComparer.Ordinal);
        while (TryReadField(ref file, out var field, out var graph))
        {
            if (field == GraphField)
            {
                ReadGraph(graph, tensors);
            }
        }

        return tensors.Count > 0 ? tensors : throw new InvalidDataException("The file contains no weights.");
    }

    private static void ReadGraph(ReadOnlySpan<byte> graph, Dictionary<string, float[]> tensors)
    {
        while (TryReadField(ref graph, out var field, out var node))
        {
            if (field != NodeField)
            {
                continue;
            }

            while (TryReadField(ref node, out var nodeField, out var attribute))
            {
                if (nodeField == AttributeField)
                {
                    ReadAttribute(attribute, tensors);
                }
            }
        }
    }

    private static void ReadAttribute(ReadOnlySpan<byte> attribute, Dictionary<string, float[]> tensors)
    {
        var name = "";
        while (TryReadField(ref attribute, out var field, out var value))
        {
            if (field == AttributeNameField)
            {
                name = Encoding.UTF8.GetString(value);
            }
            else if (field == AttributeGraphField && name == "then_branch")
            {
                ReadGraph(value, tensors);
            }
            else if (field == AttributeTensorField)
            {
                ReadTensor(value, tensors);
            }
        }
    }

    private static void ReadTensor(ReadOnlySpan<byte> tensor, Dictionary<string, float[]> tensors)
    {
        var name = "";
        while (TryReadField(ref tensor, out var field, out var value))
        {
            if (field == TensorNameField)
            {
                name = Encoding.UTF8.GetString(value);
            }
            else if (field == TensorDataField && name.Length > 0)
            {
                tensors[name] = MemoryMarshal.Cast<byte, float>(value).ToArray();
            }
        }
    }

    private static bool TryReadField(ref ReadOnlySpan<byte> remaining, out long field, out ReadOnlySpan<byte> value)
    {
        field = 0;
        value = default;
        if (remaining.IsEmpty)
        {
            return false;
        }

        var key = ReadVarint(ref remaining);
        field = key >> 3;
        var length = (key & 7) switch
        {
            0 => ReadVarint(ref remaining) * 0,
            1 => 8,
            2 => ReadVarint(ref remaining),
            5 => 4,
            _ => -1,
        };
        if (length < 0 || length > remaining.Length)
        {
            throw new InvalidDataException("The file is not in ONNX format.");
        }

        value = remaining[..(int)length];
        remaining = remaining[(int)length..];
        return true;
    }

    private static long ReadVarint(ref ReadOnlySpan<byte> remaining)
    {
        var number = 0L;
        for (var i = 0; i < Math.Min(remaining.Length, 10); i++)
        {
            number |= (long)(remaining[i] & 0x7f) << (7 * i);
            if (remaining[i] >= 0x80)
            {
                continue;
            }

            remaining = remaining[(i + 1)..];
            return number;
        }

        throw new InvalidDataException("The file is not in ONNX format.");
    }
}
