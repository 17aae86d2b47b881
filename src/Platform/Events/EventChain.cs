using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;

namespace Jarvis.Platform.Events;

/// <summary>
/// The fields of a stored event that the hash chain covers. The text is covered only through its digest.
/// </summary>
internal readonly record struct ChainedRow(
    long Id,
    long At,
    string Type,
    long Severity,
    long Source,
    string? Actor,
    string? Cluster,
    string? Node,
    string? Target,
    string? Correlation,
    byte[] TextDigest
);

/// <summary>Computes the hash chain of events: each hash covers the previous one. Not thread-safe.</summary>
internal sealed class EventChain
{
    public const int HashBytes = 32;
    public const int SaltBytes = 16;
    private byte[] _buffer = new byte[8192];
    private int _length;

    public static byte[] InitialHash => new byte[HashBytes];

    public byte[] ComputeHash(ReadOnlySpan<byte> previous, in ChainedRow row)
    {
        _length = 0;
        Append(previous);
        Append(row.Id);
        Append(row.At);
        Append(row.Severity);
        Append(row.Source);
        Append(row.Type);
        Append(row.Actor);
        Append(row.Cluster);
        Append(row.Node);
        Append(row.Target);
        Append(row.Correlation);
        Append(row.TextDigest);
        return SHA256.HashData(_buffer.AsSpan(0, _length));
    }

    /// <summary>The salt prevents guessing a deleted text from its digest.</summary>
    public byte[] ComputeTextDigest(ReadOnlySpan<byte> salt, string summary, string? data)
    {
        _length = 0;
        Append(salt);
        Append(summary);
        Append(data);
        return SHA256.HashData(_buffer.AsSpan(0, _length));
    }

    private void Append(string? text)
    {
        if (text is null)
        {
            Append(-1L);
            return;
        }

        EnsureCapacity(8 + Encoding.UTF8.GetMaxByteCount(text.Length));
        var bytes = Encoding.UTF8.GetBytes(text, _buffer.AsSpan(_length + 8));
        Append((long)bytes);
        _length += bytes;
    }

    private void Append(long value)
    {
        EnsureCapacity(8);
        BinaryPrimitives.WriteInt64LittleEndian(_buffer.AsSpan(_length), value);
        _length += 8;
    }

    private void Append(ReadOnlySpan<byte> bytes)
    {
        EnsureCapacity(bytes.Length);
        bytes.CopyTo(_buffer.AsSpan(_length));
        _length += bytes.Length;
    }

    private void EnsureCapacity(int additionalBytes)
    {
        if (_buffer.Length - _length < additionalBytes)
        {
            Array.Resize(ref _buffer, Math.Max(_buffer.Length * 2, _length + additionalBytes));
        }
    }
}
