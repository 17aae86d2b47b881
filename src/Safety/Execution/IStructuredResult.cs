namespace Jarvis.Safety;

/// <summary>
/// A result of a <see cref="ToolAttribute.Outside"/> tool that often has no untrusted text that matters. Such a result
/// does not taint an API key, so that a script can continue unattended.
/// </summary>
public interface IStructuredResult
{
    /// <summary>
    /// Returns the result in a form that contains only numbers, fixed words and identifiers that Proxmox validates, or
    /// null if it has no such form.
    /// </summary>
    object? WithoutUntrustedText();
}
