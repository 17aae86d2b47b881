using System.ComponentModel.DataAnnotations;
using System.Text.RegularExpressions;

namespace Jarvis.Server.Ssh;

/// <summary>Which files of nodes and guests the tools touch, beside what they do by themselves. Secrets, devices and what only looks like files
/// stay out of reach whatever stands here.</summary>
public sealed partial class FilesOptions : IValidatableObject
{
    internal const string Section = "Files";

    /// <summary>More folders below which files are read and written, as <c>/tank</c>.</summary>
    public List<string> Roots { get; set; } = [];

    /// <summary>Files and folders of which nothing is read or written, as <c>/srv/private</c>.</summary>
    public List<string> Closed { get; set; } = [];

    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext)
    {
        foreach (var (name, paths) in new[] { (nameof(Roots), Roots), (nameof(Closed), Closed) })
        {
            foreach (var path in paths.Where(p => !Form().IsMatch(p)))
            {
                yield return new(
                    $"'{path}' is refused: it takes an absolute path without .. or a / at its end, as /tank.",
                    [name]
                );
            }
        }
    }

    [GeneratedRegex(@"\A(/(?!\.{1,2}(/|\z))[^/\p{C}]{1,255}){1,50}\z")]
    private static partial Regex Form();
}
