using System.Text;
using System.Text.RegularExpressions;
using Jarvis.Platform.Core;
using Renci.SshNet;
using Renci.SshNet.Common;

namespace Jarvis.Integrations.Hosts;

/// <summary>Loads SSH key files. An <see cref="InvalidDataException"/> names the cause and never contains a secret.</summary>
internal static partial class SshKeyFile
{
    /// <summary>Loads a private key. The passphrase file is an empty string for a key without a passphrase.</summary>
    public static PrivateKeyFile LoadPrivateKey(string keyFile, string passphraseFile)
    {
        var text = PemFile.Read(keyFile);
        if (
            !text.Contains("PRIVATE KEY", StringComparison.Ordinal)
            && !text.Contains("PuTTY-User-Key-File", StringComparison.Ordinal)
        )
        {
            throw new InvalidDataException(
                PublicKeyLine().IsMatch(text) || text.Contains("PUBLIC KEY", StringComparison.Ordinal)
                    ? "the file contains a public key. Use the private key, usually the same file name without .pub."
                    : "the file has no BEGIN PRIVATE KEY line. Use a key in OpenSSH, PEM or PuTTY format."
            );
        }

        Exception? failure = null;
        foreach (var passphrase in GetPassphrases(passphraseFile))
        {
            try
            {
                using var stream = new MemoryStream(Encoding.UTF8.GetBytes(text));
                return new PrivateKeyFile(stream, passphrase);
            }
            catch (Exception e) when (e is not OutOfMemoryException)
            {
                // SSH.NET passes on the exceptions of the libraries that decrypt keys.
                failure ??= e;
            }
        }

        throw new InvalidDataException(DescribeFailure(failure, text, passphraseFile), failure);
    }

    /// <summary>Returns the key blob of an OpenSSH public key line.</summary>
    public static byte[] ReadPublicKey(string file) =>
        PublicKeyLine().Match(TextFile.Read(file)) is { Success: true } match
            ? Convert.FromBase64String(match.Groups["blob"].Value)
            : throw new InvalidDataException(
                "the file name ends in .pub, but the file contains no OpenSSH public key."
            );

    // Only the right passphrase decrypts the key, so trying the exact text first and then trimmed forms is safe.
    private static string[] GetPassphrases(string file)
    {
        if (file.Length == 0)
        {
            return [""];
        }

        string exact;
        try
        {
            exact = TextFile.Read(file).TrimEnd('\r', '\n');
        }
        catch (TextEncodingException e)
        {
            throw new InvalidDataException($"the passphrase in {file} cannot be read. {e.Message}", e);
        }

        var trimmed = PastedText.Trim(exact);
        var unquoted = PastedText.IsQuoted(trimmed) ? trimmed[1..^1] : trimmed;
        return [.. new[] { exact, exact.TrimEnd(), trimmed, unquoted }.Distinct(StringComparer.Ordinal)];
    }

    private static string DescribeFailure(Exception? failure, string keyText, string passphraseFile)
    {
        if (failure?.Message.Contains("not supported", StringComparison.Ordinal) is true)
        {
            return failure.Message;
        }

        if (failure?.Message.StartsWith("Invalid private key file", StringComparison.Ordinal) is true)
        {
            return "the key is incomplete or damaged. Copy the whole file again, with its line breaks.";
        }

        if (passphraseFile.Length > 0)
        {
            return $"the passphrase in {passphraseFile} is wrong, or the key is damaged.";
        }

        return failure is SshPassPhraseNullOrEmptyException || keyText.Contains("ENCRYPTED", StringComparison.Ordinal)
            ? "the key is encrypted. Set PassphraseFile to a file that contains its passphrase."
            : "the key is damaged. Copy the whole file again.";
    }

    [GeneratedRegex(@"\b(?:ssh|ecdsa|sk)-\S{1,80}\s+(?<blob>AAAA[A-Za-z0-9+/]+=*)")]
    private static partial Regex PublicKeyLine();
}
