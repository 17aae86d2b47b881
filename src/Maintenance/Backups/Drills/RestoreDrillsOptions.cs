using System.ComponentModel.DataAnnotations;

namespace Jarvis.Maintenance.Backups;

/// <summary>
/// The VMIDs of the temporary guests of restore tests. Choose a range that no other guest uses.
/// </summary>
public sealed class RestoreDrillsOptions : IValidatableObject
{
    // With nine digits, interface names such as fwbr900000000i10 would exceed Linux's limit.
    private const int HighestVmid = 99_999_999;

    /// <summary>The lowest VMID of a temporary guest.</summary>
    [Range(100, HighestVmid)]
    public int MinVmid { get; set; } = 90_000_000;

    /// <summary>The highest VMID of a temporary guest.</summary>
    [Range(100, HighestVmid)]
    public int MaxVmid { get; set; } = HighestVmid;

    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext)
    {
        if (MinVmid > MaxVmid)
        {
            yield return new($"{MinVmid} must not be greater than MaxVmid ({MaxVmid}).", [nameof(MinVmid)]);
        }
    }
}
