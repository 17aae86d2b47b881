using System.Security.Cryptography;
using System.Text;

namespace Jarvis.Simulator.Engine;

/// <summary>Configuration objects that share one digest, so a change to any of them changes the digest of all.</summary>
internal sealed class ConfigList : List<ConfigSection>
{
    public string Digest
    {
        get
        {
            var text = string.Concat(this.Select(section => string.Join('\n', section) + "\n\n"));
            return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)).AsSpan(0, 20));
        }
    }

    public ConfigSection? Find(string key, string value, bool ignoreCase = false) =>
        Find(section =>
            value.Equals(section.Get(key), ignoreCase ? StringComparison.OrdinalIgnoreCase : StringComparison.Ordinal)
        );

    public void SortBy(string key) => Sort((a, b) => StringComparer.OrdinalIgnoreCase.Compare(a[key], b[key]));

    public void RequireDigest(string? digest, string errorPrefix = "")
    {
        if (!string.IsNullOrEmpty(digest) && digest != Digest)
        {
            throw PveException.Failed(
                errorPrefix + "detected modified configuration - file changed by other user? Try again."
            );
        }
    }
}
