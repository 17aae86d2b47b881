using System.Text.RegularExpressions;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>The content type of a downloaded image.</summary>
public enum ImageContent
{
    Iso,

    /// <summary>A disk image, such as a cloud image.</summary>
    Import,
}

/// <summary>Proxmox's rules for the names and checksums of downloaded and uploaded images.</summary>
internal static partial class ImageFiles
{
    public static bool IsDiskImage(string name) => Path.GetExtension(name) is ".qcow2" or ".raw" or ".vmdk";

    /// <summary>Returns the requested file name, or derives one from the URL.</summary>
    /// <exception cref="WrongStateException">Proxmox would change or refuse the name.</exception>
    public static string GetFileName(Uri url, string? requested, ImageContent content)
    {
        var name = requested ?? InvalidCharacter().Replace(Uri.UnescapeDataString(url.Segments[^1]), "_");
        // Ubuntu publishes qcow2 images as .img, an extension that Proxmox does not import.
        if (requested is null && content is ImageContent.Import && Path.GetExtension(name) == ".img")
        {
            name = Path.ChangeExtension(name, ".qcow2");
        }

        return ValidateName(name, content);
    }

    /// <summary>Returns the name.</summary>
    /// <exception cref="WrongStateException">Proxmox would change or refuse the name.</exception>
    public static string ValidateName(string name, ImageContent content)
    {
        var (hasExtension, extensions) =
            content is ImageContent.Import
                ? (IsDiskImage(name), ".qcow2, .raw or .vmdk")
                : (Path.GetExtension(name).ToUpperInvariant() is ".ISO" or ".IMG", ".iso or .img");
        return hasExtension && FileNamePattern().IsMatch(name) && !name.Contains("..", StringComparison.Ordinal)
            ? name
            : throw new WrongStateException(
                $"The file name must end in {extensions}, and have at most 255 letters, digits, dots, dashes "
                    + "and underscores.",
                "file_name"
            );
    }

    /// <summary>Returns the algorithm that produces a checksum of this length.</summary>
    /// <exception cref="WrongStateException">The text is not a checksum.</exception>
    public static string GetChecksumAlgorithm(string checksum) =>
        (checksum.All(char.IsAsciiHexDigit) ? checksum.Length : 0) switch
        {
            32 => "md5",
            40 => "sha1",
            56 => "sha224",
            64 => "sha256",
            96 => "sha384",
            128 => "sha512",
            _ => throw new WrongStateException(
                "The checksum must be an MD5, SHA-1 or SHA-2 hash in hex digits, without the file name.",
                "checksum"
            ),
        };

    [GeneratedRegex(@"[^a-zA-Z0-9_.\-]")]
    private static partial Regex InvalidCharacter();

    [GeneratedRegex(@"\A[a-zA-Z0-9_][a-zA-Z0-9_.\-]{0,254}\z")]
    private static partial Regex FileNamePattern();
}
