using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Jarvis.Platform.Core;

/// <summary>Reads certificates and keys regardless of line endings, indentation and surrounding quotes.</summary>
internal static class PemFile
{
    /// <summary>Returns the text with LF line endings and no padding.</summary>
    /// <exception cref="CryptographicException">The file is not text.</exception>
    public static string Read(string path)
    {
        try
        {
            var lines = PastedText.Clean(TextFile.Read(path)).ReplaceLineEndings("\n").Split('\n');
            return string.Join('\n', lines.Select(TrimLine)) + "\n";
        }
        catch (TextEncodingException e)
        {
            throw new CryptographicException(
                $"{path} is not PEM text. Save the file as UTF-8, or convert a DER or PKCS #12 file to PEM with openssl.",
                e
            );
        }
    }

    /// <summary>Returns PEM text that contains at least one certificate.</summary>
    /// <exception cref="CryptographicException">The file contains no certificate; the message names the cause.</exception>
    public static string ReadCertificates(string path)
    {
        var pem = Read(path);
        if (!pem.Contains("-----BEGIN CERTIFICATE-----", StringComparison.Ordinal))
        {
            throw new CryptographicException(
                pem.Contains("PRIVATE KEY-----", StringComparison.Ordinal)
                    ? $"{path} contains a private key but no certificate."
                    : $"{path} has no BEGIN CERTIFICATE line."
            );
        }

        try
        {
            X509Certificate2.CreateFromPem(pem).Dispose();
        }
        catch (CryptographicException e)
        {
            throw new CryptographicException($"The certificate in {path} is incomplete or damaged.", e);
        }

        return pem;
    }

    /// <summary>Returns PEM text that contains an unencrypted private key.</summary>
    /// <exception cref="CryptographicException">The file contains no such key; the message names the cause.</exception>
    public static string ReadPrivateKey(string path)
    {
        var pem = Read(path);
        if (!pem.Contains("PRIVATE KEY-----", StringComparison.Ordinal))
        {
            throw new CryptographicException($"{path} has no BEGIN PRIVATE KEY line.");
        }

        if (
            pem.Contains("BEGIN ENCRYPTED PRIVATE KEY", StringComparison.Ordinal)
            || pem.Contains("Proc-Type: 4,ENCRYPTED", StringComparison.Ordinal)
        )
        {
            throw new CryptographicException($"The key in {path} is encrypted. Decrypt it with openssl pkey.");
        }

        return pem;
    }

    // A PuTTY key's checksum covers its comment, including trailing spaces.
    private static string TrimLine(string line) =>
        line.TrimStart().StartsWith("Comment:", StringComparison.Ordinal) ? line.TrimStart() : line.Trim();
}
