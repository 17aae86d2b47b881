using System.Security.Cryptography;
using System.Text;

namespace Jarvis.Platform.Core;

/// <summary>A key file outside the data folder. Its key encrypts the <see cref="Keyring"/>. Jarvis never writes it.</summary>
/// <param name="File">The absolute path.</param>
/// <param name="Source">The setting or credential that names the file.</param>
internal sealed record ExternalKey(string File, string Source)
{
    public const string Credential = "jarvis-secrets-key";

    /// <summary>Returns the file that the setting names, else the systemd credential if it exists, else null.</summary>
    public static ExternalKey? Find(string setting, string? file, string credential, string? credentialsFolder)
    {
        if (!string.IsNullOrWhiteSpace(file))
        {
            return new(Path.GetFullPath(file.Trim()), setting);
        }

        if (string.IsNullOrEmpty(credentialsFolder))
        {
            return null;
        }

        var path = Path.GetFullPath(Path.Combine(credentialsFolder, credential));
        return Path.Exists(path) ? new(path, $"the systemd credential {credential}") : null;
    }

    /// <summary>Errors do not repeat the path, because it may be a key that was pasted into the setting.</summary>
    /// <exception cref="SecretUnavailableException">The file is unreadable, too short or in the data folder.</exception>
    public SecretKey Load(string dataFolder)
    {
        if (File.StartsWith(dataFolder + Path.DirectorySeparatorChar, StringComparison.Ordinal))
        {
            throw new SecretUnavailableException(
                $"The key file of {Source} is inside the data folder, so every backup would contain it. Move it elsewhere."
            );
        }

        byte[] material;
        try
        {
            material = GetMaterial(TextFile.ReadBytes(File));
        }
        catch (TextEncodingException e)
        {
            throw new SecretUnavailableException($"The key file of {Source} cannot be read. {e.Message}");
        }
        catch (Exception e) when (e is FileNotFoundException or DirectoryNotFoundException)
        {
            throw new SecretUnavailableException(
                $"The key file of {Source} does not exist. Correct the path or restore the file; see docs/guide/data.md."
            );
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new SecretUnavailableException(
                $"The key file of {Source} cannot be read. It must be a file of at most 1 MiB that the user "
                    + $"{Environment.UserName} can read."
            );
        }

        if (material.Length < SecretKey.Length)
        {
            throw new SecretUnavailableException(
                $"The key file of {Source} has {material.Length} bytes, but needs at least {SecretKey.Length}. "
                    + $"Create a key with: openssl rand -base64 32"
            );
        }

        return new(HKDF.DeriveKey(HashAlgorithmName.SHA256, material, SecretKey.Length, info: [.. "jarvis keyring"u8]));
    }

    /// <summary>A text key stays the same key when an editor or a password manager changes the padding around it.</summary>
    private static byte[] GetMaterial(byte[] content)
    {
        try
        {
            var text = PastedText.Clean(TextFile.Decode(content));
            return Ascii.IsValid(text) ? Encoding.ASCII.GetBytes(text) : content;
        }
        catch (TextEncodingException) when (!Ascii.IsValid(content))
        {
            // The key consists of random bytes.
            return content;
        }
    }
}
