namespace Jarvis.Platform.Core;

internal static class ProductVersion
{
    /// <summary>The version of this program, such as 1.2.3.</summary>
    public static string Text { get; } = typeof(ProductVersion).Assembly.GetName().Version!.ToString(3);
}
