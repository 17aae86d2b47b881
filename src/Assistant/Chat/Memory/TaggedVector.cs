using System.Numerics.Tensors;
using System.Security.Cryptography;
using System.Text;

namespace Jarvis.Assistant.Chat;

/// <summary>
/// The stored form of an embedding, which identifies its model. A server's vector is preceded by a tag: NaN, then eight
/// bytes of a hash of the endpoint and the model id, one per float. The built-in model's vectors have no tag, and
/// those of the built-in model of earlier releases have another length.
/// </summary>
internal static class TaggedVector
{
    private const int TagLength = 9;

    public static float[] CreateTag(Uri endpoint, string model)
    {
        var hash = SHA256.HashData(Encoding.UTF8.GetBytes($"{endpoint.AbsoluteUri.TrimEnd('/')} {model}"));
        return [float.NaN, .. hash.Take(TagLength - 1).Select(value => (float)value)];
    }

    /// <summary>Whether both vectors come from the same model, and can therefore be compared.</summary>
    public static bool IsSameModel(ReadOnlySpan<float> first, ReadOnlySpan<float> second) =>
        first.Length == second.Length && GetTag(first).SequenceEqual(GetTag(second));

    /// <summary>Returns the cosine similarity of two unit vectors of the same model.</summary>
    public static float GetSimilarity(ReadOnlySpan<float> first, ReadOnlySpan<float> second) =>
        TensorPrimitives.Dot(first[GetTag(first).Length..], second[GetTag(second).Length..]);

    // SequenceEqual uses float.Equals, for which NaN equals NaN.
    private static ReadOnlySpan<float> GetTag(ReadOnlySpan<float> vector) =>
        vector.Length > TagLength && float.IsNaN(vector[0]) ? vector[..TagLength] : [];
}
