using System.Runtime.InteropServices;
using System.Text;

namespace Jarvis.Server.Voice;

/// <summary>Reads the weights out of an ONNX file, which is a message of Protocol Buffers.</summary>
internal static class OnnxFile
{
    private const int Graph = 7;
    private const int Node = 1;
    private const int Attribute = 5;
    private const int AttributeName = 1;
    private const int AttributeTensor = 5;
    private const int AttributeGraph = 6;
    private const int TensorName = 8;
    private const int TensorData = 9;

    /// <summary>The tensors that have a name, of the graph itself and of the branch that its conditions lead to when they hold.</summary>
    /// <exception cref="InvalidDataException">It is no such file.</exception>
    public static Dictionary<string, float[]> Tensors(ReadOnlySpan<byte> file)
    {
        Dictionary<string, float[]> found = new(StringComparer.Ordinal);
        while (Next(ref file, out var field, out var graph))
        {
            if (field == Graph)
            {
                ReadGraph(graph, found);
            }
        }

        return found.Count > 0 ? found : throw new InvalidDataException("The file holds no weights.");
    }

    private static void ReadGraph(ReadOnlySpan<byte> graph, Dictionary<string, float[]> found)
    {
        while (Next(ref graph, out var field, out var node))
        {
            if (field != Node)
            {
                continue;
            }

            while (Next(ref node, out var part, out var attribute))
            {
                if (part == Attribute)
                {
                    ReadAttribute(attribute, found);
                }
            }
        }
    }

    private static void ReadAttribute(ReadOnlySpan<byte> attribute, Dictionary<string, float[]> found)
    {
        var name = "";
        while (Next(ref attribute, out var field, out var value))
        {
            if (field == AttributeName)
            {
                name = Encoding.UTF8.GetString(value);
            }
            else if (field == AttributeGraph && name == "then_branch")
            {
                ReadGraph(value, found);
            }
            else if (field == AttributeTensor)
            {
                ReadTensor(value, found);
            }
        }
    }

    private static void ReadTensor(ReadOnlySpan<byte> tensor, Dictionary<string, float[]> found)
    {
        var name = "";
        while (Next(ref tensor, out var field, out var value))
        {
            if (field == TensorName)
            {
                name = Encoding.UTF8.GetString(value);
            }
            else if (field == TensorData && name.Length > 0)
            {
                found[name] = MemoryMarshal.Cast<byte, float>(value).ToArray();
            }
        }
    }

    private static bool Next(ref ReadOnlySpan<byte> left, out long field, out ReadOnlySpan<byte> value)
    {
        field = 0;
        value = default;
        if (left.IsEmpty)
        {
            return false;
        }

        var key = Number(ref left);
        field = key >> 3;
        var length = (key & 7) switch
        {
            0 => Number(ref left) * 0,
            1 => 8,
            2 => Number(ref left),
            5 => 4,
            _ => -1,
        };
        if (length < 0 || length > left.Length)
        {
            throw new InvalidDataException("This is no ONNX file.");
        }

        value = left[..(int)length];
        left = left[(int)length..];
        return true;
    }

    private static long Number(ref ReadOnlySpan<byte> left)
    {
        var number = 0L;
        for (var i = 0; i < Math.Min(left.Length, 10); i++)
        {
            number |= (long)(left[i] & 0x7f) << (7 * i);
            if (left[i] >= 0x80)
            {
                continue;
            }

            left = left[(i + 1)..];
            return number;
        }

        throw new InvalidDataException("This is no ONNX file.");
    }
}
