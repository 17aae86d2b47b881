using System.Buffers;
using System.Buffers.Binary;
using System.IO.Pipelines;
using System.Security.Cryptography;

namespace Jarvis.Platform.Core;

/// <summary>
/// Encrypts or decrypts a backup with a passphrase. The header is the magic text, the PBKDF2-SHA256 iteration count and
/// a salt. AES-256-GCM chunks follow, each with its number and a last-chunk flag in the nonce, so that reordering and
/// truncation are detected. Only the last chunk is shorter than <see cref="ChunkLength"/>. The inner stream stays open.
/// </summary>
internal sealed class BackupCipherStream : Stream
{
    public const int ChunkLength = 64 * 1024;
    public const int TagLength = 16;
    public const int HeaderLength = 52;
    private const int MagicLength = 16;
    private const int SaltOffset = MagicLength + sizeof(int);
    private const int Iterations = 600_000;
    private const int MaxIterations = 10_000_000;
    private readonly Stream _inner;
    private readonly AesGcm _aes;
    private readonly byte[] _header;
    private readonly byte[] _plain = new byte[ChunkLength];
    private readonly byte[] _encrypted = new byte[ChunkLength + TagLength];
    private long _chunk;
    private int _position;
    private int _length;
    private bool _ended;

    private BackupCipherStream(Stream inner, byte[] header, string passphrase, bool canWrite)
    {
        var iterations = BinaryPrimitives.ReadInt32BigEndian(header.AsSpan(MagicLength));
        if (iterations is < 1 or > MaxIterations)
        {
            throw new InvalidDataException("The header is damaged.");
        }

        var key = Rfc2898DeriveBytes.Pbkdf2(passphrase, header[SaltOffset..], iterations, HashAlgorithmName.SHA256, 32);
        _inner = inner;
        _header = header;
        _aes = new AesGcm(key, TagLength);
        CanWrite = canWrite;
    }

    public override bool CanRead => !CanWrite;

    public override bool CanWrite { get; }

    public override bool CanSeek => false;

    public override long Length => throw new NotSupportedException();

    public override long Position
    {
        get => throw new NotSupportedException();
        set => throw new NotSupportedException();
    }

    private static ReadOnlySpan<byte> Magic => "jarvis-backup:1\n"u8;

    /// <summary>Checks the start of an archive without consuming it, because a pipe cannot be rewound.</summary>
    public static async Task<bool> IsEncryptedAsync(PipeReader archive, CancellationToken cancellationToken)
    {
        var start = (await archive.ReadAtLeastAsync(MagicLength, cancellationToken)).Buffer;
        var isEncrypted = start.Length >= MagicLength && Magic.SequenceEqual(start.Slice(0, MagicLength).ToArray());
        archive.AdvanceTo(start.Start);
        return isEncrypted;
    }

    /// <summary>The result is valid only after <see cref="Complete"/>.</summary>
    public static BackupCipherStream CreateWriter(Stream target, string passphrase, int iterations = Iterations)
    {
        var header = RandomNumberGenerator.GetBytes(HeaderLength);
        Magic.CopyTo(header);
        BinaryPrimitives.WriteInt32BigEndian(header.AsSpan(MagicLength), iterations);
        target.Write(header);
        return new(target, header, passphrase, canWrite: true);
    }

    /// <summary>Reading throws <see cref="BackupException"/> if the passphrase is wrong or the data is not intact.</summary>
    /// <exception cref="InvalidDataException">The header is damaged.</exception>
    public static BackupCipherStream CreateReader(Stream source, string passphrase)
    {
        var header = new byte[HeaderLength];
        return source.ReadAtLeast(header, HeaderLength, throwOnEndOfStream: false) == HeaderLength
            ? new(source, header, passphrase, canWrite: false)
            : throw new InvalidDataException("The header is incomplete.");
    }

    /// <summary>Writes the last chunk.</summary>
    public void Complete() => WriteChunk();

    public override void Write(byte[] buffer, int offset, int count) => Write(buffer.AsSpan(offset, count));

    public override void Write(ReadOnlySpan<byte> buffer)
    {
        while (!buffer.IsEmpty)
        {
            var count = Math.Min(buffer.Length, ChunkLength - _length);
            buffer[..count].CopyTo(_plain.AsSpan(_length));
            buffer = buffer[count..];
            _length += count;
            if (_length == ChunkLength)
            {
                WriteChunk();
            }
        }
    }

    public override int Read(byte[] buffer, int offset, int count) => Read(buffer.AsSpan(offset, count));

    public override int Read(Span<byte> buffer)
    {
        if (_position == _length && !_ended)
        {
            ReadChunk();
        }

        var count = Math.Min(buffer.Length, _length - _position);
        _plain.AsSpan(_position, count).CopyTo(buffer);
        _position += count;
        return count;
    }

    public override void Flush() => _inner.Flush();

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();

    protected override void Dispose(bool disposing)
    {
        if (disposing)
        {
            _aes.Dispose();
        }

        base.Dispose(disposing);
    }

    private void WriteChunk()
    {
        _aes.Encrypt(
            NextNonce(_length),
            _plain.AsSpan(0, _length),
            _encrypted.AsSpan(0, _length),
            _encrypted.AsSpan(_length, TagLength),
            _header
        );
        _inner.Write(_encrypted, 0, _length + TagLength);
        _length = 0;
    }

    private void ReadChunk()
    {
        var length = _inner.ReadAtLeast(_encrypted, _encrypted.Length, throwOnEndOfStream: false) - TagLength;
        if (length < 0)
        {
            throw new BackupException("the backup is truncated.");
        }

        try
        {
            _aes.Decrypt(
                NextNonce(length),
                _encrypted.AsSpan(0, length),
                _encrypted.AsSpan(length, TagLength),
                _plain.AsSpan(0, length),
                _header
            );
        }
        catch (AuthenticationTagMismatchException)
        {
            throw new BackupException(
                _chunk == 1
                    ? "the passphrase is wrong, or the backup is damaged."
                    : "the backup is truncated or modified."
            );
        }

        _position = 0;
        _length = length;
        _ended = length < ChunkLength;
    }

    private byte[] NextNonce(int length)
    {
        var nonce = new byte[12];
        BinaryPrimitives.WriteInt64BigEndian(nonce.AsSpan(3), _chunk++);
        nonce[11] = length < ChunkLength ? (byte)1 : (byte)0;
        return nonce;
    }
}
