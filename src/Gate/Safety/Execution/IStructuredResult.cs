namespace Jarvis.Safety;

/// <summary>
/// A result of a <see cref="ToolAttribute.Outside"/> tool that often has no untrusted text that matters. Such a result
/// does not taint an API key, so that a script can continue unattended.
/// </summary>
public interface IStructuredResult
{
    /// <summary>
    /// Returns the result in a form that contains only numbers, fixed words and identifiers that Proxmox validates, or
    /// null if it has no such form. A result that returns itself taints no caller.
    /// </summary>
    object? WithoutUntrustedText();
}

/// <summary>A result, or a row of one, that is always returned whole, and taints only if it quotes untrusted text.</summary>
public interface IQuotingResult : IStructuredResult
{
    /// <summary>Whether it holds free text from outside, such as a note, a comment, a log line or an error.</summary>
    bool QuotesUntrustedText();

    object? IStructuredResult.WithoutUntrustedText() => QuotesUntrustedText() ? null : this;
}
