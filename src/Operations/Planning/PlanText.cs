using System.Globalization;

namespace Jarvis.Operations.Planning;

/// <summary>Formats values for plans, results and error messages.</summary>
internal static class PlanText
{
    public static string FormatNumber(int number) => number.ToString(CultureInfo.InvariantCulture);

    /// <summary>Returns the items separated by commas, or "none".</summary>
    public static string FormatList(IEnumerable<string> items) => string.Join(", ", items.DefaultIfEmpty("none"));
}
