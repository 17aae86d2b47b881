namespace Jarvis.Integrations.Clusters;

/// <summary>Edits Proxmox's property strings. Proxmox replaces a setting as a whole, so every other option must be sent again.</summary>
internal static class PropertyText
{
    /// <summary>Sets one option, or removes it if the value is null. The other options keep their text and order.</summary>
    /// <param name="text">The property string.</param>
    /// <param name="option">The option's name.</param>
    /// <param name="value">The option's new value.</param>
    /// <param name="isDefaultKey">Whether the option is the one that is written first, without its name.</param>
    public static string With(string? text, string option, string? value, bool isDefaultKey = false)
    {
        var parts = (text ?? "").Split(',', StringSplitOptions.RemoveEmptyEntries).ToList();
        var index = parts.FindIndex(part =>
            part.StartsWith($"{option}=", StringComparison.Ordinal)
            || (isDefaultKey && !part.Contains('=', StringComparison.Ordinal))
        );
        if (index >= 0)
        {
            parts.RemoveAt(index);
        }

        if (value is not null && isDefaultKey)
        {
            parts.Insert(0, value);
        }
        else if (value is not null)
        {
            parts.Insert(index < 0 ? parts.Count : index, $"{option}={value}");
        }

        return string.Join(',', parts);
    }
}
