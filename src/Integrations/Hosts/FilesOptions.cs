using System.ComponentModel.DataAnnotations;
using System.Text.RegularExpressions;

namespace Jarvis.Integrations.Hosts;

/// <summary>
/// Adjusts which files on nodes and guests the tools can access. Secrets, devices and pseudo-files are always blocked.
/// </summary>
public sealed partial class FilesOptions : IValidatableObject
{
    internal const string Section = "Files";

    /// <summary>Additional folders in which files can be read and written, such as <c>/tank</c>.</summary>
    public List<string> Roots { get; set; } = [];

    /// <summary>Files and folders that cannot be read or written, such as <c>/srv/private</c>.</summary>
    public List<string> Closed { get; set; } = [];

    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext)
    {
        foreach (var (name, paths) in new[] { (nameof(Roots), Roots), (nameof(Closed), Closed) })
        {
            foreach (var path in paths.Where(p => !AbsolutePathPattern().IsMatch(p)))
            {
                yield return new(
                    $"'{path}' is not valid. Use an absolute path without .. or a trailing /, such as /tank.",
                    [name]
                );
            }
        }
    }

    [GeneratedRegex(@"\A(/(?!\.{1,2}(/|\z))[^/\p{C}]{1,255}){1,50}\z")]
    private static partial Regex AbsolutePathPattern();
}
